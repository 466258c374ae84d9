package dlsms.term;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Library;
import dlsms.term.judge.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reduces a term with a finding to the fewest days and participants that still show that kind of finding. */
final class TermShrinker {

    private static final int STORY_LINES_MAX = 30;

    private final String kind;
    private SimulatedTerm shortest;
    private Finding finding;

    private TermShrinker(SimulatedTerm term, Finding finding) {
        this.kind = finding.kind();
        this.shortest = term;
        this.finding = finding;
    }

    /** Returns the story of the shortest run, with the command that repeats it. */
    static String explain(SimulatedTerm term, Finding finding) {
        var reduction = new TermShrinker(term, finding);
        reduction.shortenDays();
        for (int size = 8; size >= 1; size /= 2) {
            reduction.removeParticipants(size);
        }
        reduction.shortenDays();
        return reduction.report();
    }

    private void shortenDays() {
        int end = (int) Duration.between(shortest.layout.start, finding.time()).toDays() + 1;
        for (int days = 1; end - days > shortest.spec.firstDay(); days *= 2) {
            if (reproduces(shortest.spec.during(end - days, end))) {
                return;
            }
        }
        reproduces(shortest.spec.during(shortest.spec.firstDay(), end));
    }

    private void removeParticipants(int size) {
        List<String> names =
                shortest.participants().stream().map(Participant::name).toList();
        for (int from = 0; from < names.size(); from += size) {
            reproduces(shortest.spec.without(names.subList(from, Math.min(names.size(), from + size))));
        }
    }

    private boolean reproduces(TermSpec spec) {
        SimulatedTerm term = SimulatedTerm.run(spec);
        Optional<Finding> same = term.judge.findings().stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst();
        same.ifPresent(found -> {
            shortest = term;
            finding = found;
        });
        return same.isPresent();
    }

    private String report() {
        TermSpec spec = shortest.spec;
        String settings = shortest.service.state().rules().all().stream()
                .map(rules -> "  "
                        + CommandCodec.describeAnonymously(new Request(
                                "",
                                Library.STAFF,
                                new LibraryCommand.SetBookingRules(
                                        rules.scope(), new TreeMap<>(rules.values()), rules.terms()))))
                .collect(Collectors.joining("\n"));
        return String.join(
                "\n",
                "Taking part: "
                        + shortest.participants().stream().map(this::describe).collect(Collectors.joining(", ")),
                "The rules at the end:",
                settings,
                "",
                "What happened, with times in UTC:",
                shortest.story.excerpt(finding.user(), finding.time(), STORY_LINES_MAX),
                "",
                "BROKEN: %s; %s; %s".formatted(kind, shortest.story.name(finding.user()), finding.details()),
                "again: bin/simulate --term --seed %d --level %d"
                        .formatted(spec.seed(), spec.level().number()));
    }

    private String describe(Participant participant) {
        return shortest.layout.people.stream()
                .filter(person -> person.name().equals(participant.name()))
                .findFirst()
                .map(person -> "%s (%s)"
                        .formatted(
                                person.name(),
                                person.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')))
                .orElse(participant.name());
    }
}
