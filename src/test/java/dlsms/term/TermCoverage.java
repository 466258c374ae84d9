package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.term.Instruction.Kind;
import dlsms.term.Instruction.Source;
import dlsms.term.judge.Step;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what no term has used, because the judge can't see a promise break where nobody goes. */
final class TermCoverage {

    private static final String ACCOUNTS = "concerns an account, and neither gives nor takes a seat";
    private static final String WEBHOOKS = "a term has no webhooks";
    private static final String ADDRESSES = "readers keep their addresses and the default settings";
    private static final String CLUSTER = "a term has no cluster, one level and a correct clock";
    private static final String HISTORY = "concerns only reservations that are over";
    private static final String APPEARANCE = "changes only the pages' texts and the delivery of messages";

    /** The commands, or families of commands, that the terms need not use, with the reason. */
    private static final Map<Class<?>, String> OPTIONAL_COMMANDS = Map.ofEntries(
            Map.entry(AccountCommand.class, "the expiry of accounts is not simulated"),
            Map.entry(CredentialCommand.class, ACCOUNTS),
            Map.entry(PrivacyCommand.class, ACCOUNTS),
            Map.entry(LibraryCommand.LinkPerson.class, ACCOUNTS),
            Map.entry(LibraryCommand.SetPassword.class, ACCOUNTS),
            Map.entry(LibraryCommand.SetCode.class, ACCOUNTS),
            Map.entry(LibraryCommand.SignOut.class, ACCOUNTS),
            Map.entry(LibraryCommand.ImportUsers.class, "the bulk form of Register and ChangeUser"),
            Map.entry(LibraryCommand.EraseUser.class, "happens about once in a whole term, so short terms miss it"),
            Map.entry(MessagingCommand.SetWebhook.class, WEBHOOKS),
            Map.entry(MessagingCommand.RemoveWebhook.class, WEBHOOKS),
            Map.entry(LibraryCommand.MessageSettingsCommand.class, ADDRESSES),
            Map.entry(LendingCommand.class, "the promises don't cover loans; terms use them only to take seats away"),
            Map.entry(LibraryCommand.InitializeCluster.class, CLUSTER),
            Map.entry(LibraryCommand.RaiseLevel.class, CLUSTER),
            Map.entry(LibraryCommand.SetTimeBack.class, CLUSTER),
            Map.entry(LibraryCommand.RenewTimeZone.class, CLUSTER),
            Map.entry(LibraryCommand.Operation.class, CLUSTER),
            Map.entry(LibraryCommand.SetRetention.class, HISTORY),
            Map.entry(LibraryCommand.DropHistory.class, HISTORY),
            Map.entry(NameRetentionCommand.class, HISTORY),
            Map.entry(LibraryCommand.ImportSeats.class, "the bulk form of AddSeat and ChangeSeat"),
            Map.entry(LibraryCommand.SetTexts.class, APPEARANCE));

    /** The uses of a command that are features of their own. */
    private static final Map<String, Predicate<Step>> VARIANTS = Map.of(
            "seats together",
            step -> step.command() instanceof LibraryCommand.ReserveAny any && any.together() > 1,
            "a preference for a seat",
            step -> prefers(step, first -> first.seat().isPresent()),
            "a preference for an area",
            step -> prefers(step, first -> !first.place().area().isEmpty()),
            "a preference for an own feature",
            step -> step.command() instanceof LibraryCommand.ReserveAny any
                    && any.criteria().features().stream().anyMatch(SeatFeature::isOwn),
            "waiting without a period",
            step -> step.command() instanceof LibraryCommand.JoinWaitlist join
                    && join.end().isEmpty(),
            "forgiving",
            step -> step.command() instanceof LibraryCommand.ChangeUser user
                    && user.change().forgive(),
            "a check-out by staff",
            step -> step.command() instanceof LibraryCommand.End && step.actor().isStaff());

    /** The instructions that message readers must have followed, with where they read them. */
    private static final Map<Source, List<Kind>> INSTRUCTIONS = Map.of(
            Source.ANSWER, List.of(Kind.CHECK_IN, Kind.CHECK_IN_UNLESS_SEATED, Kind.RETURN, Kind.NO_CHECK_IN),
            Source.LINK_PAGE, List.of(Kind.CHECK_IN),
            Source.EMAIL,
                    List.of(Kind.CHECK_IN, Kind.CHECK_IN_UNLESS_SEATED, Kind.RETURN, Kind.NO_CHECK_IN, Kind.CONFIRM),
            Source.PUSH,
                    List.of(Kind.CHECK_IN, Kind.CHECK_IN_UNLESS_SEATED, Kind.RETURN, Kind.NO_CHECK_IN, Kind.CONFIRM));

    private final Set<BookingRule> unusedRules = EnumSet.allOf(BookingRule.class);
    private final Set<Class<?>> unusedCommands =
            requiredCommands(LibraryCommand.class).collect(Collectors.toCollection(HashSet::new));
    private final Set<String> unusedVariants = new TreeSet<>(VARIANTS.keySet());

    /** The causes that the random commands of the rules' own tests leave to the terms. */
    private final Set<Cause> unusedCauses = EnumSet.range(Cause.SEAT_REPORTED, Cause.OFFER_ADJUSTED);

    private final Set<String> unusedInstructions = INSTRUCTIONS.entrySet().stream()
            .flatMap(each -> each.getValue().stream().map(kind -> describe(kind, each.getKey())))
            .collect(Collectors.toCollection(TreeSet::new));

    private LibraryState state;

    private static Stream<Class<?>> requiredCommands(Class<?> type) {
        if (OPTIONAL_COMMANDS.containsKey(type)) {
            return Stream.empty();
        }
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(TermCoverage::requiredCommands)
                : Stream.of(type);
    }

    private static boolean prefers(Step step, Predicate<SeatPreference> kind) {
        return step.command() instanceof LibraryCommand.ReserveAny any
                && kind.test(any.criteria().preferences().getFirst());
    }

    SimulatedTerm run(TermSpec spec) {
        var term = new SimulatedTerm(spec, this::observe);
        state = term.service.state();
        term.run();
        term.followedInstructions.forEach(each -> unusedInstructions.remove(describe(each.kind(), each.source())));
        return term;
    }

    private static String describe(Kind kind, Source source) {
        return kind + " read in " + source;
    }

    /** A command is used if it changes something, and a rule if it is set where and when a seat is reserved. */
    private void observe(Step step) {
        if (!step.events().isEmpty() && !(step.outcome() instanceof Outcome.Rejected)) {
            unusedCommands.remove(step.command().getClass());
            unusedVariants.removeIf(name -> VARIANTS.get(name).test(step));
        }
        step.events().stream().flatMap(event -> event.recordChange().stream()).forEach(change -> {
            unusedCauses.remove(change.cause());
            if (change.before().isEmpty()
                    && change.record() instanceof Reservation made
                    && !step.actor().isStaff()) {
                Scope scope =
                        state.rules().scopeFor(Scope.of(state.seat(made.seat()).orElseThrow()), made.user());
                state.rules().at(scope, made.slot().start()).rules().forEach(unusedRules::remove);
            }
        });
    }

    List<String> unused() {
        return Stream.of(
                        unusedRules.stream().map(BookingRule::field),
                        unusedCommands.stream().map(Class::getSimpleName).sorted(),
                        unusedVariants.stream(),
                        unusedInstructions.stream(),
                        unusedCauses.stream().map(Cause::name))
                .flatMap(names -> names)
                .toList();
    }
}
