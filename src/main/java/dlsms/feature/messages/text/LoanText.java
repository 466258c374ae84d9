package dlsms.feature.messages.text;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.RuleTerms;
import dlsms.feature.loans.WaitReason;
import dlsms.integration.language.TimeFormatter;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the text of a message about a loan or an application. A line is left out if one of its values is missing. */
final class LoanText {

    private final MessageContent content;
    private final LoanUpdate update;
    private final LoanMessageData data;
    private final MessageFormatter formatter;
    private final TimeFormatter times;
    private final Map<String, String> values = new HashMap<>();

    private LoanText(MessageContent content) {
        this.content = content;
        this.update = content.notice().loan().orElseThrow();
        this.data = content.loan().orElseThrow();
        this.formatter = MessageText.formatterFor(content);
        this.times = MessageText.timesFor(content);
    }

    static MessageText of(MessageContent content) {
        return new LoanText(content).write();
    }

    private MessageText write() {
        put("reason", content.notice().reason());
        put("branch", data.branch());
        content.notice().until().ifPresent(until -> put("until", formatDeadline(until)));
        data.waitReason().flatMap(WaitReason::nextRound).ifPresent(time -> put("round", formatDateTime(time)));
        data.place().ifPresent(place -> {
            put("place", formatPlaceName(place));
            put("area", data.area());
        });
        data.allocation().ifPresent(this::addValues);
        update.application().map(Application::ticket).ifPresent(this::addValues);
        update.loan().ifPresent(this::addValues);
        MessageText text = MessageText.of(formatter, update.step().name(), values);
        List<String> details = Stream.concat(detailLineKeys().stream().map(line -> "loan." + line), Stream.of("reason"))
                .flatMap(line -> formatter.format(line, values).stream())
                .toList();
        String advice = text.language()
                .joinSentences(Stream.concat(Stream.of(text.advice()), whyWaiting().stream())
                        .toList());
        return new MessageText(text.language(), text.subject(), advice, details);
    }

    /** Returns the sentences that say why the reader must still wait for a place or for its key. */
    private List<String> whyWaiting() {
        List<String> keys = switch (update.step()) {
            case APPLICATION_WAITS, PLACE_LOST ->
                data.waitReason()
                        .map(reason -> List.of("wait-" + reason.kind(), "next-round"))
                        .orElse(List.of());
            case PLACE_ACCEPTED, PLACE_IMPROVED, LOAN_MADE -> data.awaitsKey() ? List.of("awaits-key") : List.of();
            default -> List.of();
        };
        return keys.stream()
                .flatMap(key -> formatter.format("loan." + key, values).stream())
                .toList();
    }

    private List<String> detailLineKeys() {
        return switch (update.step()) {
            case APPLIED, WISHES_CHANGED -> List.of("ticket", "wishes", "apply-until");
            case APPLICATION_WITHDRAWN, ALLOCATION_CANCELLED, TICKET_REMOVED, LINE_LEFT -> List.of("ticket");
            case APPLICATION_LISTED -> List.of("ticket", "wishes", "hash", "decides", "substitute");
            case APPLICATION_WAITS -> List.of("ticket", "rank", "ahead", "number", "substituted", "hash");
            case PLACE_OFFERED -> List.of("title", "where", "days", "ticket", "rank", "number", "substituted", "hash");
            case PLACE_REPLACED -> List.of("bring", "title", "where", "days", "rank");
            case PLACE_ACCEPTED, PLACE_IMPROVED -> List.of("title", "where", "days", "moves");
            case PLACE_LOST, OFFER_LAPSED -> List.of("bring", "title", "where");
            case LOAN_MADE, LOAN_EXTENDED -> List.of("where", "days", "extension");
            case LOAN_ENDS_SOON -> List.of("extension", "bring-then", "where");
            case LOAN_GIVEN_BACK, LOAN_ENDED -> List.of("bring", "returned", "where");
            case KEY_GIVEN, CODE_GIVEN -> List.of("key", "where", "days");
            case KEY_RETURNED, KEY_LOST, KEY_OVERDUE -> List.of("key", "where");
        };
    }

    private void addValues(Allocation allocation) {
        AllocationTerms terms = allocation.terms();
        put("title", terms.title());
        put("closes", formatDeadline(terms.applyUntil()));
        put("days", formatDays(terms.days()));
        boolean isLate = allocation.isFrozenAfter(terms.number());
        values.put("source", formatNumberSource(isLate ? terms.substitute() : terms.number()));
        if (!isLate) {
            values.put("substitute", formatNumberSource(terms.substitute()));
        }
        allocation.draw().freeze().ifPresent(freeze -> {
            put("hash", freeze.sha256());
            put("count", String.valueOf(freeze.tickets()));
        });
        allocation
                .draw()
                .drawn()
                .ifPresent(drawn ->
                        put(terms.usesFallbackNumber(drawn.time()) ? "substituted" : "number", drawn.number()));
        data.rank().ifPresent(rank -> {
            put("rank", String.valueOf(rank.rank()));
            put("ahead", String.valueOf(rank.waitingAhead()));
        });
        if (update.step() == LoanUpdate.Step.ALLOCATION_CANCELLED) {
            allocation.cancelled().ifPresent(cancelled -> put("reason", cancelled.reason()));
        }
    }

    private String formatNumberSource(PublicNumber number) {
        return format(
                "loan.source",
                Map.of(
                        "name",
                        SingleLine.of(number.name()),
                        "time",
                        formatDateTime(number.time()),
                        "url",
                        SingleLine.of(number.url())));
    }

    private void addValues(Ticket ticket) {
        put("ticket", ticket.code());
        put("weight", String.valueOf(ticket.weight()));
        // Bypass put(), whose length limit would truncate a list of twenty preferences.
        values.put(
                "wishes",
                Stream.concat(
                                data.preferences().stream().map(preference -> SingleLine.of(preference.displayName())),
                                ticket.anyOther() ? Stream.of(format("loan.any", Map.of())) : Stream.empty())
                        .collect(Collectors.joining("; ")));
        Application.Award award = update.application().orElseThrow().award();
        enableLinesIf(
                "moves",
                !award.kept()
                        && ticket.wishes().indexOf(award.place()) != 0
                        && !ticket.wishes().isEmpty());
    }

    private void addValues(Loan loan) {
        Loan.Term term = loan.term();
        if (term.ended().isEmpty()) {
            put("days", formatDays(term.days()));
        }
        put("last", times.date(term.days().last()));
        put(
                "ended",
                times.date(term.ended()
                        .map(moment ->
                                LocalDate.ofInstant(moment, content.library().zone()))
                        .orElse(term.days().last())));
        put("key", loan.key().name());
        if (term.canBeExtended()) {
            put("latest", times.date(term.lastExtensionDay()));
        }
        enableLinesIf("bring", loan.key().mustBeReturned());
        enableLinesIf(
                "returned",
                loan.key().state() == LoanKey.State.RETURNED && !loan.key().isCode());
    }

    private String formatPlaceName(LoanPlace place) {
        return format("loan." + place.kind(), Map.of("label", SingleLine.of(place.label())));
    }

    private String formatDays(RuleTerms.Days days) {
        return times.date(days.first()) + " – " + times.date(days.last());
    }

    private String formatDeadline(Instant moment) {
        return formatDateTime(times.shownDeadline(moment));
    }

    private String formatDateTime(Instant moment) {
        return times.dayAndTime(moment);
    }

    private String format(String text, Map<String, String> arguments) {
        return formatter.format(text, arguments).orElseThrow();
    }

    private void put(String name, String text) {
        MessageText.putIfNotBlank(values, name, text);
    }

    /**
     * If the condition holds, defines the placeholder {@code name} as an empty string. Template lines that contain the
     * placeholder are then included, whereas lines with an undefined placeholder are left out.
     */
    private void enableLinesIf(String name, boolean condition) {
        if (condition) {
            values.put(name, "");
        }
    }
}
