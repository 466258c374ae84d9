package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests bounce parsing with synthetic reports in the formats of several servers. MailDeliveryTest reads a real report.
 */
class DeliveryReportTest {

    /** @param recipient the per-recipient delivery status fields */
    static String report(String token, String recipient) {
        return """
                From: MAILER-DAEMON@uni.example
                MIME-Version: 1.0
                Content-Type: multipart/report; report-type=delivery-status; boundary=outer

                --outer
                Content-Type: text/plain

                Explanation
                --outer
                Content-Type: message/delivery-status

                Reporting-MTA: dns; mail.uni.example

                Final-Recipient: rfc822; ann@uni.example
                %s

                --outer
                Content-Type: message/rfc822

                To: ann@uni.example
                X-Seats-Recipient:
                 %s

                Seat A5 is free for you
                --outer--
                """.formatted(recipient, token);
    }

    static String failed(String status, String words) {
        return "Action: failed\nStatus: " + status + "\nDiagnostic-Code: smtp;\n " + words;
    }

    private static Optional<DeliveryReport> read(String mail) {
        return DeliveryReport.parse(mail.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | 5.1.1  | 550 5.1.1 <sender@uni.example>: User unknown in relay recipient table
            true  | 5.4.4  | Host not found
            true  | 5.0.0  | 550-5.1.1 nobody has this address
            true  | 5.0.0  | 550 no such user at 10.5.7.1
            true  | 5.1.10 | 550 5.1.10 RESOLVER.ADR.RecipientNotFound
            true  | 5.4.1  | 550 5.4.1 Recipient address rejected: Access denied
            true  | 5.2.1  | 550 5.2.1 this account is inactive
            true  | 5.1.351 | 550 5.1.351 unknown recipient or mailbox unavailable -> 550 no such mailbox
            true  | 4.0.0  | DNS lookup of uni.exmaple: domain name not found
            true  | 5.0.0  | Address not found
            false | 5.1.351 | 550 5.1.351 unknown recipient or mailbox unavailable -> 550 refused by policy
            false | 5.2.1  | 550 5.2.1 this user gets too many mails
            false | 5.2.2  | 552 5.2.2 no room, and the account is inactive
            false | 5.0.0  | 550 mailbox disabled: over quota
            false | 5.0.0  | 550 refused
            false | 5.7.26 | 550 5.7.26 no DKIM signature
            false | 5.1.1  | 550 5.1.1 <seats@uni.example>: Sender address rejected: User unknown
            false | 4.4.7  | given up after five days
            """)
    void onlyNonexistentAddressesAreClassifiedAsUnknown(boolean isUnknown, String status, String words) {
        DeliveryReport report = read(report("t", failed(status, words))).orElseThrow();
        assertThat(report).isEqualTo(new DeliveryReport("t", List.of(status + " smtp; " + words)));
        assertThat(report.isAddressUnknown()).isEqualTo(isUnknown);
    }

    @ParameterizedTest
    @CsvSource({"true, 5.0.0, 550 #5.1.0 Address rejected", "false, 5.7.1, 550 5.7.1 refused"})
    void googlesVerdictDecidesIfTheStatusIsVague(boolean isUnknown, String status, String words) {
        String mail = report("t", failed(status, words)).replace("Explanation", "\n** Address not found **\n\nMore");
        assertThat(read(mail).orElseThrow().isAddressUnknown()).isEqualTo(isUnknown);
    }

    @Test
    void eximReasonIsReadFromTheExplanationText() {
        String mail = report("t", "Action: failed\nStatus: 5.0.0");
        assertThat(read(mail.replace("Explanation", "  ann@uni.example\n    Unrouteable address")))
                .get()
                .matches(DeliveryReport::isAddressUnknown);
        assertThat(read(mail.replace("Explanation", "mailbox is full"))
                        .orElseThrow()
                        .isAddressUnknown())
                .isFalse();
    }

    /** Exchange and Gmail explain in both text and HTML, and some servers return only the original headers. */
    @Test
    void nestedMimePartsAreParsed() {
        String nested = "multipart/alternative; boundary=inner\n\n--inner\n\nText\n--inner\n"
                + "Content-Type: text/html\n\n<p>Text\n--inner--";
        String mail = report("t", failed("5.1.1", "550"))
                .replace("text/plain\n\nExplanation", nested)
                .replace("message/rfc822", "text/rfc822-headers");
        String wrapped = "Content-Type: multipart/mixed; boundary=gateway\n\n--gateway\n" + mail + "--gateway--\n";
        assertThat(List.of(mail, wrapped))
                .allMatch(each -> read(each).orElseThrow().isAddressUnknown());
    }

    @Test
    void emailBeyondALimitIsNotAReport() {
        String failure = failed("5.1.1", "550");
        String mail = report("t", failure);
        assertThat(read(mail.replace("Explanation", "x".repeat(DeliveryReport.MAIL_BYTES_MAX))))
                .isEmpty();
        assertThat(read(mail.replace("Explanation", "x\n--outer\n\n".repeat(DeliveryReport.BOUNDARY_LINES_MAX))))
                .isEmpty();
        assertThat(read(mail.replace("outer", "x".repeat(DeliveryReport.CONTENT_TYPE_CHARS_MAX))))
                .isEmpty();
        assertThat(read(report("t", (failure + "\n\n").repeat(DeliveryReport.STATUS_BLOCKS_MAX))))
                .isEmpty();
        String wrappers = IntStream.range(0, 900)
                .mapToObj(i -> "Content-Type: multipart/mixed; boundary=b" + i + "x\n\n--b" + i + "x\n")
                .collect(Collectors.joining());
        assertThat(read(wrappers + mail)).isEmpty();
    }

    @Test
    void undeclaredBoundaryIsNotGuessed() {
        assertThat(read(report("t", failed("5.1.1", "550")).replace("; boundary=outer", "")))
                .isEmpty();
    }

    @Test
    void fuzzSeedsAreReports() {
        assertThat(BounceFuzzer.seeds())
                .allMatch(seed -> DeliveryReport.parse(seed).isPresent());
    }

    @Test
    void delayIsNotReportedAsAFailure() {
        assertThat(read(report("t", "Action: delayed\nStatus: 4.1.1"))).contains(new DeliveryReport("t", List.of()));
    }

    @Test
    void replyWithTheOriginalAttachedIsNotABounce() {
        assertThat(read(report("t", failed("5.1.1", "550")).replace("message/delivery-status", "text/plain")))
                .isEmpty();
    }

    @Test
    void truncatedReportIsParsedOnlyIfItsTokenIsComplete() {
        String mail = report("t", failed("5.1.1", "550"));
        for (int end = 0; end < mail.length(); end++) {
            assertThat(read(mail.substring(0, end))
                            .filter(report -> report.token().equals("t"))
                            .isPresent())
                    .as("cut at " + end)
                    .isEqualTo(end > mail.indexOf(" t\n") + 1);
        }
    }
}
