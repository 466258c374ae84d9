package dlsms.term;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.rules.Library;
import dlsms.core.seat.command.SeatCommand;
import dlsms.term.judge.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reduces a term with a finding to the fewest days and participants that still show that kind of finding. */
final class Reduction {

    private static final int STORY_LINES_MAX = 30;

    private final String kind;
    private SimulatedTerm shortest;
    private Finding finding;

    private Reduction(SimulatedTerm term, Finding finding) {
        this.kind = finding.kind();
        this.shortest = term;
        this.finding = finding;
    }

    /** Returns the story of the shortest run, with the command that repeats it. */
    static String explain(SimulatedTerm term, Finding finding) {
        var reduction = new Reduction(term, finding);
        reduction.shortenDays();
        for (int size = 8; size >= 1; size /= 2) {
            reduction.leaveOut(size);
        }
        reduction.shortenDays();
        return reduction.story();
    }

    private void shortenDays() {
        int end = (int) Duration.between(shortest.layout.begin, finding.time()).toDays() + 1;
        for (int days = 1; end - days > shortest.spec.firstDay(); days *= 2) {
            if (shows(shortest.spec.during(end - days, end))) {
                return;
            }
        }
        shows(shortest.spec.during(shortest.spec.firstDay(), end));
    }

    private void leaveOut(int size) {
        List<String> names =
                shortest.participants().stream().map(Participant::name).toList();
        for (int from = 0; from < names.size(); from += size) {
            shows(shortest.spec.without(names.subList(from, Math.min(names.size(), from + size))));
        }
    }

    private boolean shows(TermSpec spec) {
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

    private String story() {
        TermSpec spec = shortest.spec;
        String settings = shortest.service.state().rules().all().stream()
                .map(rules -> "  "
                        + CommandCodec.describeAnonymously(new Request(
                                "",
                                Library.STAFF,
                                new SeatCommand.SetBookingRules(
                                        rules.scope(), new TreeMap<>(rules.values()), rules.terms()))))
                .collect(Collectors.joining("\n"));
        return String.join(
                "\n",
                "Taking part: "
                        + shortest.participants().stream().map(this::introduce).collect(Collectors.joining(", ")),
                "The rules at the end:",
                settings,
                "",
                "What happened, with times in UTC:",
                shortest.story.about(finding.user(), finding.time(), STORY_LINES_MAX),
                "",
                "BROKEN: %s; %s; %s".formatted(kind, shortest.story.name(finding.user()), finding.details()),
                "again: bin/simulate --term --seed %d --level %d"
                        .formatted(spec.seed(), spec.level().number()));
    }

    private String introduce(Participant participant) {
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
