package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Slot;
import dlsms.integration.sheet.calendar.ValidCalendar;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.Component;
import net.fortuna.ical4j.model.Property;
import net.fortuna.ical4j.model.component.VEvent;

/**
 * Applies calendar attachments as RFC 5546 describes: by UID, and only with a higher SEQUENCE. Parses them with ical4j,
 * which the product doesn't use.
 */
public final class CalendarApp {

    private final Map<String, Entry> entries = new TreeMap<>();
    private final Map<String, Integer> sequences = new TreeMap<>();

    public record Entry(String title, Slot slot, boolean isTentative) {}

    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /** Applies all calendar parts of an email. */
    public void read(Part mail) throws IOException, MessagingException {
        if (mail.isMimeType("text/calendar")) {
            apply(mail.getInputStream().readAllBytes());
        } else if (mail.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                read(parts.getBodyPart(i));
            }
        }
    }

    /** Applies a file, and returns the period that its last event names. */
    public Slot apply(byte[] file) {
        Calendar calendar = ValidCalendar.of(file);
        boolean isCancellation =
                calendar.getRequiredProperty(Property.METHOD).getValue().equals("CANCEL");
        List<VEvent> events = calendar.getComponents(Component.VEVENT);
        for (VEvent event : events) {
            String uid = value(event, Property.UID);
            int sequence = Integer.parseInt(value(event, Property.SEQUENCE));
            assertThat(sequence).as("SEQUENCE of " + uid).isGreaterThan(sequences.getOrDefault(uid, -1));
            sequences.put(uid, sequence);
            if (isCancellation) {
                entries.remove(uid);
            } else {
                boolean isTentative = value(event, Property.STATUS).equals("TENTATIVE");
                entries.put(uid, new Entry(value(event, Property.SUMMARY), slot(event), isTentative));
            }
        }
        return slot(events.getLast());
    }

    private static Slot slot(VEvent event) {
        return new Slot(
                Instant.from(event.getDateTimeStart().getDate()),
                Instant.from(event.getDateTimeEnd().getDate()));
    }

    private static String value(VEvent event, String property) {
        return event.getRequiredProperty(property).getValue();
    }
}
