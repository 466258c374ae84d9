package dlsms.feature.messages.mail;

import dlsms.feature.messages.text.SingleLine;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Recognizes mail server responses indicating that an address does not exist. A full mailbox, a spam filter or a
 * refused sender does not count. If in doubt, the address is treated as valid.
 */
final class UnknownAddress {

    /** Matches an enhanced status code (RFC 3463), but not a part of an IP address. */
    private static final Pattern STATUS = Pattern.compile("(?<![\\d.])[45]\\.\\d{1,3}\\.\\d{1,3}(?!\\.?\\d)");

    /** The status codes which mean that the mailbox or its domain is unknown, malformed or deleted. */
    private static final Set<String> DEFINITE_STATUSES = Set.of("5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.4.4");

    /** Ambiguous status codes, which are classified by the response text. */
    private static final Set<String> AMBIGUOUS_STATUSES =
            Set.of("4.0.0", "5.0.0", "5.1.0", "5.1.351", "5.2.1", "5.4.1", "5.5.0");

    private static final Pattern UNKNOWN_ADDRESS_TEXT =
            Pattern.compile("(?i)user unknown|(unknown|no such) (user|recipient|mailbox)"
                    + "|unroute?able address|(account|mailbox|user).{0,40}(does not exist|disabled|inactive)"
                    + "|5\\.4\\.1 recipient address rejected|(address|domain name) not found");

    /**
     * Matches errors unrelated to the recipient, so that a wrong sender address does not mark every recipient as
     * unknown.
     */
    private static final Pattern OTHER_CAUSE =
            Pattern.compile("(?i)\\bsender\\b|quota|\\bfull\\b|\\bspam|to relay|policy");

    private UnknownAddress() {}

    static boolean isIndicatedBy(String response) {
        String text = MailFault.ADDRESS.matcher(SingleLine.of(response)).replaceAll("");
        return !OTHER_CAUSE.matcher(text).find()
                && STATUS.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .filter(status -> !AMBIGUOUS_STATUSES.contains(status))
                        .findFirst()
                        .map(DEFINITE_STATUSES::contains)
                        .orElseGet(() -> UNKNOWN_ADDRESS_TEXT.matcher(text).find());
    }
}
