package dlsms.core.seat;

import java.time.Instant;

/**
 * A system of the university that is told what happens to people.
 *
 * @param name given by operators
 * @param url the address that gets the messages
 * @param secret signs them, so that the receiver knows who has sent them
 * @param problem why it was switched off; empty if it is on
 */
public record Webhook(String name, String url, String secret, Instant created, String problem) {

    /** The most webhooks of a cluster. */
    public static final int WEBHOOKS_MAX = 20;

    public boolean isOn() {
        return problem.isEmpty();
    }

    /** The same, switched off. */
    public Webhook offBecause(String why) {
        return new Webhook(name, url, secret, created, why);
    }

    @Override
    public String toString() {
        return "Webhook(" + name + ")"; // without its secret
    }
}
