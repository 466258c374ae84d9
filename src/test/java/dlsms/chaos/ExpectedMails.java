package dlsms.chaos;

import dlsms.chaos.MailServer.Mail;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks the emails that acknowledged writes must cause, and checks the received ones. A user gets at most one email
 * per topic, so a second one is a duplicate. Thread-safe.
 */
final class ExpectedMails {
    static final String DOMAIN = "uni.example";

    private final Set<ExpectedMail> expected = new LinkedHashSet<>();
    private final Map<String, Integer> newSeatsByAddress = new HashMap<>();

    enum Topic {
        RESERVED("is reserved for you"),
        CANCELLED("is cancelled"),
        MOVED("Your reservation has changed: seat"),
        TAKEN_OFF_WAITLIST("has removed you from the waitlist"),
        SEAT_FREE("is available"),
        LENT("is yours until"),
        KEY_GIVEN("Key collected"),
        EXTENDED("Loan extended"),
        KEY_RETURNED("Key returned");

        private final String inSubject;

        Topic(String inSubject) {
            this.inSubject = inSubject;
        }

        /** Returns whether the email may be dropped as outdated. The clients change each new reservation and loan. */
        boolean mayBeDropped() {
            return this == RESERVED || this == LENT;
        }
    }

    private record ExpectedMail(String to, Topic topic) {
        @Override
        public String toString() {
            return topic + " to " + to;
        }
    }

    static String address(String studentId) {
        return studentId + "@" + DOMAIN;
    }

    synchronized void add(String studentId, Topic topic) {
        expected.add(new ExpectedMail(address(studentId), topic));
    }

    /** A move whose confirmation is still queued is announced by a confirmation that names the new seat. */
    synchronized void recordNewSeat(String studentId, int seat) {
        newSeatsByAddress.put(address(studentId), seat);
    }

    private Optional<ExpectedMail> identify(Mail mail) {
        boolean namesNewSeat = newSeatsByAddress.get(mail.to()) instanceof Integer seat
                && mail.subject().startsWith("Seat " + seat + " ");
        return Stream.of(Topic.values())
                .filter(topic -> mail.subject().contains(topic.inSubject))
                .findFirst()
                .map(topic ->
                        new ExpectedMail(mail.to(), topic == Topic.RESERVED && namesNewSeat ? Topic.MOVED : topic));
    }

    synchronized boolean haveArrived(List<Mail> received) {
        return missing(received).isEmpty();
    }

    /** Returns the violations: missing or unexpected emails, and inconsistent or shared Message-IDs. */
    synchronized List<String> check(List<Mail> received) {
        var broken = new ArrayList<String>();
        missing(received).forEach(each -> broken.add("the email " + each + " has not arrived"));
        Map<ExpectedMail, String> firstIds = new HashMap<>();
        Map<String, ExpectedMail> firstUses = new HashMap<>();
        for (Mail mail : received) {
            Optional<ExpectedMail> found = identify(mail).filter(expected::contains);
            if (found.isEmpty()) {
                broken.add("no acknowledged write explains " + mail);
                continue;
            }
            ExpectedMail each = found.get();
            if (!firstIds.computeIfAbsent(each, any -> mail.messageId()).equals(mail.messageId())) {
                broken.add("the email " + each + " was repeated with another Message-ID: " + mail.messageId());
            }
            if (!firstUses.computeIfAbsent(mail.messageId(), any -> each).equals(each)) {
                broken.add("two different emails have the Message-ID " + mail.messageId());
            }
        }
        return broken;
    }

    private List<ExpectedMail> missing(List<Mail> received) {
        Set<ExpectedMail> arrived = arrived(received);
        return expected.stream()
                .filter(each -> !each.topic().mayBeDropped() && !arrived.contains(each))
                .toList();
    }

    private Set<ExpectedMail> arrived(List<Mail> received) {
        var arrived = new HashSet<ExpectedMail>();
        received.forEach(mail -> identify(mail).ifPresent(arrived::add));
        return arrived;
    }

    /** Returns the email counts for the report. */
    String summaryLine(List<Mail> received) {
        var counts = new EnumMap<Topic, Integer>(Topic.class);
        arrived(received).forEach(each -> counts.merge(each.topic(), 1, Integer::sum));
        long repeats = received.size()
                - received.stream().map(Mail::messageId).distinct().count();
        return "emails, arrived: " + counts + ", repeats: " + repeats;
    }
}
