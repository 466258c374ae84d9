package dlsms.feature.messages.mail;

import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.language.Language;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The words of an email: a section for each part of its message, which reads as it would in an email of its own. */
public record MailText(String subject, List<Section> sections) {

    /** @param links the first is shown as a button */
    public record Section(MessageText text, List<MessageContent.Link> links) {}

    public static MailText of(MessageContent email) {
        MessageFormatter formatter = MessageText.formatterFor(email);
        List<Section> sections = new ArrayList<>();
        Set<URI> shownUrls = new HashSet<>();
        for (MessageContent part : email.parts()) {
            // A section that repeats only a link to a page gets no button.
            boolean hasNewLink = shownUrls.addAll(
                    part.links().stream().map(MessageContent.Link::url).toList());
            sections.add(new Section(MessageText.of(part), hasNewLink ? part.links() : List.of()));
        }
        List<CalendarUpdate> updates = CalendarUpdate.allOf(email);
        if (updates.size() > 1) {
            boolean cancels = updates.stream().anyMatch(CalendarUpdate::isCancellation);
            String hint = formatter
                    .format(cancels ? "calendar-files" : "series-calendar", Map.of())
                    .orElseThrow();
            sections.add(withDetail(sections.removeLast(), hint));
        }
        String first = sections.getFirst().text().subject();
        String count = Integer.toString(sections.size() - 1);
        return new MailText(
                sections.size() == 1
                        ? first
                        : formatter
                                .format("further-parts", Map.of("first", first, "count", count))
                                .orElseThrow(),
                List.copyOf(sections));
    }

    private static Section withDetail(Section section, String line) {
        MessageText text = section.text();
        List<String> details =
                Stream.concat(text.details().stream(), Stream.of(line)).toList();
        return new Section(
                new MessageText(text.language(), text.subject(), text.advice(), text.nextStep(), details),
                section.links());
    }

    Language language() {
        return sections.getFirst().text().language();
    }

    List<String> customParagraph() {
        return sections.getFirst().text().customParagraph();
    }
}
