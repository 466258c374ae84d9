package dlsms.core.seat;

import java.time.Instant;
import java.util.List;

/**
 * An external system that receives users' notices by HTTP.
 *
 * @param name the name chosen by an operator
 * @param url the URL that receives the messages
 * @param secret the key that signs the messages, so that the receiver can verify the sender
 * @param problem why the webhook was disabled; empty if it is enabled
 * @param extraKinds the {@linkplain PersonalNotice.Kind#isOptional optional} kinds of notice that it receives
 */
public record Webhook(
        String name, String url, String secret, Instant created, String problem, List<PersonalNotice.Kind> extraKinds) {

    /** The maximum number of webhooks per cluster. */
    public static final int WEBHOOKS_MAX = 20;

    public Webhook(String name, String url, String secret, Instant created, String problem) {
        this(name, url, secret, created, problem, List.of());
    }

    public boolean wants(PersonalNotice notice) {
        return notice.isForWebhooks() && (!notice.kind().isOptional() || extraKinds.contains(notice.kind()));
    }

    public boolean isOn() {
        return problem.isEmpty();
    }

    /** Returns a disabled copy. */
    public Webhook offBecause(String why) {
        return new Webhook(name, url, secret, created, why, extraKinds);
    }

    @Override
    public String toString() {
        return "Webhook(" + name + ")"; // omits the secret
    }
}
