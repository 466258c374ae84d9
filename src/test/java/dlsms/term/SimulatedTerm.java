package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.term.judge.GroundTruth;
import dlsms.term.judge.Judge;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One term of one library, with its people and a {@link Judge}. It depends only on its {@link TermSpec}. */
final class SimulatedTerm implements GroundTruth {

    /** How often people look at the clock. */
    static final Duration STEP = Duration.ofMinutes(5);

    final TermSpec spec;
    final Layout layout;
    final TermLog story;
    final SimulatedService service;
    final Building building;
    final Judge judge;
    final MessageDelivery messages;
    final ReportCheck reports;

    /** The stays whose users have knowingly not done what they were told. */
    final Set<ReservationId> neglectedStays = new TreeSet<>();

    /** The instructions that message readers have followed. */
    final List<Instruction> followedInstructions = new ArrayList<>();

    /** What staff saw in each round that they finished. */
    final List<Rounds.Seen> rounds = new ArrayList<>();

    private final Map<UserId, Participant> people = new TreeMap<>();
    private final Consumer<Step> observer;

    /** @param observer gets each command after the judge */
    SimulatedTerm(TermSpec spec, Consumer<Step> observer) {
        this.spec = spec;
        this.observer = observer;
        layout = new Layout(spec.seed());
        story = new TermLog(layout.people);
        service = new SimulatedService(spec, layout.start.minus(Duration.ofHours(1)), this::observe);
        building = new Building(layout, service, story);
        judge = new Judge(service.state(), this);
        reports = new ReportCheck(service);
        service.showTimeTo(judge);
        messages = new MessageDelivery(service, story, spec);
        layout.people.forEach(person -> people.put(person.id(), participant(person)));
    }

    private Participant participant(Person person) {
        return switch (person.kind()) {
            case RELIABLE, FORGETFUL, WITH_NEED, HOST, GUEST, NIGHT_WORKER -> new Student(person, this);
            case SWITCHED -> new Visitor(person, building);
            case GREEDY, DESK_ASSISTANT -> new Opportunist(person, this);
            case READS_PUSH, READS_EMAIL, READS_ONLY_EMAIL, SLEEPER -> new MessageReader(person, this);
        };
    }

    static SimulatedTerm run(TermSpec spec) {
        return new SimulatedTerm(spec, step -> {}).run();
    }

    SimulatedTerm run() {
        layout.setup.forEach(service::send);
        new RuleChanges(this).replaceAll(new SeededRandom(spec.seed(), "rules", 0));
        List<Participant> participants = participants();
        for (int day = spec.firstDay(); day < spec.days(); day++) {
            int number = day;
            List<SeededRandom> dice = participants.stream()
                    .map(each -> new SeededRandom(spec.seed(), each.name(), number))
                    .toList();
            Instant begin = layout.start.plus(Duration.ofDays(day));
            for (Instant time = begin; time.isBefore(begin.plus(Duration.ofDays(1))); time = time.plus(STEP)) {
                service.advanceTo(time);
                building.reportPassages();
                messages.sendWhatIsDue();
                for (int at = 0; at < participants.size(); at++) {
                    participants.get(at).act(dice.get(at));
                }
                for (int at = 0; at < participants.size(); at++) {
                    participants.get(at).actBefore(time.plus(STEP), dice.get(at));
                }
            }
        }
        judge.finish();
        if (spec.defect() == Defect.NONE) {
            reports.verify(rounds);
        }
        return this;
    }

    List<Participant> participants() {
        return Stream.of(
                        people.values(),
                        new Staff(this).actions(),
                        new ServiceDesk(this).actions(),
                        List.<Participant>of(new Rounds(this)),
                        new RuleChanges(this).actions(),
                        new LateCancellations(this).actions(),
                        messages.actions())
                .flatMap(Collection::stream)
                .filter(each -> !spec.excluded().contains(each.name()))
                .toList();
    }

    private void observe(Step step) {
        story.add(step);
        judge.observe(step);
        reports.observe(step);
        step.notices().stream()
                .filter(notice -> people.containsKey(notice.user()))
                .forEach(notice -> people.get(notice.user()).receive(notice));
        observer.accept(step);
        messages.sendMessagesAbout(step);
    }

    Person person(UserId id) {
        return layout.people.get(id.value() - 1);
    }

    @Override
    public boolean hasComplied(UserId user, ReservationId stay) {
        Person person = person(user);
        return person.kind() != Person.Kind.FORGETFUL
                && !person.kind().isGreedy()
                && !spec.excluded().contains(person.name())
                && !neglectedStays.contains(stay);
    }

    @Override
    public boolean knowsOnlyMessages(UserId user) {
        return person(user).kind().isMessageReader()
                && !spec.excluded().contains(person(user).name());
    }

    @Override
    public boolean isAsleep(UserId user) {
        return people.get(user) instanceof MessageReader reader && reader.isAsleep();
    }

    @Override
    public Optional<ReadOffer> offerAsRead(WaitlistEntry entry) {
        return people.get(entry.user()) instanceof MessageReader reader ? reader.offerAsRead(entry) : Optional.empty();
    }

    @Override
    public boolean isInside(UserId user, String branch) {
        return building.isInside(user, branch);
    }

    @Override
    public boolean hasVisitedSince(UserId user, Instant time) {
        return building.hasVisitedSince(user, time);
    }

    @Override
    public boolean isInUse(ReservationId reservation) {
        return building.isInUse(reservation);
    }

    @Override
    public boolean hasUnreportedPassage(UserId user) {
        return building.hasUnreportedPassage(user);
    }

    @Override
    public boolean isExempt(UserId user) {
        if (user.value() == 0 || person(user).kind() != Person.Kind.DESK_ASSISTANT) {
            return false;
        }
        return !service.state().rules().at(Scope.ALL, service.now()).isEnabled(BookingRule.LIMITS_FOR_DESK_STAFF);
    }

    @Override
    public Outcome dryRun(UserId user, LibraryCommand command) {
        return service.dryRun(user, command);
    }
}
