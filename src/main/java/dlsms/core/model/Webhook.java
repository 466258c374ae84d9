package dlsms.core.model;

import java.time.Instant;
import java.util.List;

/**
 * An external system that receives users' notices by HTTP.
 *
 * @param name the name chosen by an operator
 * @param url the URL that receives the messages
 * @param secret the key that signs the messages, so that the receiver can verify the sender
 * @param problem why the webhook was disabled; empty if it is enabled
 * @param extraKinds the {@linkplain PersonalNotice.Kind#isOptIn optional} kinds of notice that it receives
 * @param ownActions whether it receives notices about users' {@linkplain PersonalNotice.Kind#isOwnAction own actions}
 * @param token the bearer token that the receiver requires; empty for none
 */
public record Webhook(
        String name,
        String url,
        String secret,
        Instant created,
        String problem,
        List<PersonalNotice.Kind> extraKinds,
        boolean ownActions,
        String token) {

    /** The maximum number of webhooks per cluster. */
    public static final int WEBHOOKS_MAX = 20;

    public Webhook(String name, String url, String secret, Instant created, String problem) {
        this(name, url, secret, created, problem, List.of(), false, "");
    }

    public boolean isSubscribedTo(PersonalNotice notice) {
        return notice.isForWebhooks()
                && (!notice.kind().isOwnAction() || ownActions)
                && (!notice.kind().isOptIn() || extraKinds.contains(notice.kind()));
    }

    public boolean isEnabled() {
        return problem.isEmpty();
    }

    public Webhook asDisabled(String reason) {
        return new Webhook(name, url, secret, created, reason, extraKinds, ownActions, token);
    }

    @Override
    public String toString() {
        return "Webhook(" + name + ")"; // omits the secrets
    }
}
