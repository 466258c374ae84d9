package dlsms.core.seat;

import java.time.Instant;

/**
 * An external system that receives users' notices by HTTP.
 *
 * @param name the name chosen by an operator
 * @param url the URL that receives the messages
 * @param secret the key that signs the messages, so that the receiver can verify the sender
 * @param problem why the webhook was disabled; empty if it is enabled
 */
public record Webhook(String name, String url, String secret, Instant created, String problem) {

    /** The maximum number of webhooks per cluster. */
    public static final int WEBHOOKS_MAX = 20;

    public boolean isOn() {
        return problem.isEmpty();
    }

    /** Returns a disabled copy. */
    public Webhook offBecause(String why) {
        return new Webhook(name, url, secret, created, why);
    }

    @Override
    public String toString() {
        return "Webhook(" + name + ")"; // omits the secret
    }
}
