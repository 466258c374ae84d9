package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatCommands;
import dlsms.core.rules.Step;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LevelTest {

    private final Library library = new Library(new LibraryState(Policy.DEFAULT), Policy.DEFAULT);

    private Outcome raise(Actor actor, Level level, long asOf) {
        return library.does(actor, new LibraryCommand.RaiseLevel(level, asOf));
    }

    @Test
    void clusterStartsAtLevelZeroAndRepeatedRaiseHasNoEffect() {
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
        long before = library.state.hash();
        raise(Actor.SYSTEM, Level.ONE, 0);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
        assertThat(library.state.hash()).isNotEqualTo(before);
        int events = library.events.size();
        raise(Actor.SYSTEM, Level.ONE, 0);
        raise(Actor.SYSTEM, Level.ZERO, 0);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
        assertThat(library.events).hasSize(events);
    }

    /** A node stops on a command that its release doesn't know, so each new command must require a higher level. */
    @Test
    void eachCommandRequiresTheLevelThatIntroducedIt() {
        // The leader proposes RaiseLevel once all members know the level.
        Set<String> firstRelease = Set.of(
                "Register",
                "AddSeat",
                "Reserve",
                "CheckIn",
                "Cancel",
                "JoinWaitlist",
                "LeaveWaitlist",
                "Notify",
                "Operation",
                "Tick",
                "SetRetention",
                "DropHistory",
                "RaiseLevel");
        Set<String> thirdRelease = Set.of(
                "LinkPerson",
                "ChooseMessages",
                "Subscribe",
                "MarkAddress",
                "QueueMessages",
                "SettleMessages",
                "SetWebhook",
                "RemoveWebhook");
        assertThat(commands(kind -> kind.weight > 0)).allSatisfy(command -> {
            String name = command.getClass().getSimpleName();
            Level since =
                    firstRelease.contains(name) ? Level.ZERO : thirdRelease.contains(name) ? Level.TWO : Level.ONE;
            assertThat(command.requiredLevel()).isEqualTo(since);
        });
    }

    /** An older command needs level 2 if it includes a proof of presence, a party or a newer rule. */
    @Test
    void commandsForPresenceRoomsAndReservationImportsNeedLevelTwo() {
        Set<Step.Kind> others = Set.of(
                Step.Kind.MAKE_ROOM,
                Step.Kind.RESERVE_HOURS,
                Step.Kind.OUTAGE,
                Step.Kind.UNDO,
                Step.Kind.REPORT_PROBLEM,
                Step.Kind.ASSIGN_ROLE,
                Step.Kind.SET_TEXTS,
                Step.Kind.REVOKE_ACCESS,
                Step.Kind.NOTE_EXPORT,
                Step.Kind.SET_TERMS,
                Step.Kind.ACCEPT_TERMS,
                Step.Kind.SET_LATEST_RULES);
        assertThat(commands(kind -> kind.weight == 0 && !others.contains(kind)))
                .allSatisfy(command -> assertThat(command.requiredLevel()).isEqualTo(Level.TWO));
    }

    @Test
    void undoProblemReportsRolesAndTheLatestRulesNeedLevelThree() {
        assertThat(commands(kind -> kind == Step.Kind.UNDO
                        || kind == Step.Kind.REPORT_PROBLEM
                        || kind.compareTo(Step.Kind.ASSIGN_ROLE) >= 0
                        || kind == Step.Kind.SET_LATEST_RULES))
                .extracting(LibraryCommand::requiredLevel)
                .containsOnly(Level.THREE);
    }

    @Test
    void eachRuleRequiresTheLevelThatIntroducedIt() {
        for (BookingRule rule : BookingRule.values()) {
            var values = new TreeMap<BookingRule, Integer>();
            var texts = new TreeMap<BookingRule, String>();
            rule.textFormat()
                    .ifPresentOrElse(any -> texts.put(rule, ""), () -> values.put(rule, Math.max(1, rule.min())));
            var set = new LibraryCommand.SetBookingRules(Scope.ALL, values, new RuleTerms(texts, Optional.empty(), ""));
            Level since = rule.compareTo(BookingRule.SLOTS) < 0
                    ? Level.ONE
                    : rule.compareTo(BookingRule.GAP_MINUTES) < 0
                            ? Level.TWO
                            : rule.compareTo(BookingRule.ROOM_QUESTION) <= 0
                                    ? Level.THREE
                                    : rule == BookingRule.LIMITS_FOR_DESK_STAFF ? Level.FOUR : Level.FIVE;
            assertThat(set.requiredLevel()).as("%s", rule).isEqualTo(since);
        }
        var neverPassedOn =
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.OFFER_MINUTES, 0)));
        assertThat(neverPassedOn.requiredLevel()).isEqualTo(Level.FIVE);
        assertThat(startsEvery(60).requiredLevel()).isEqualTo(Level.ONE);
        assertThat(startsEvery(61).requiredLevel()).isEqualTo(Level.TWO);
    }

    private static LibraryCommand startsEvery(int minutes) {
        return new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(Map.of(BookingRule.START_STEP_MINUTES, minutes)));
    }

    private static List<LibraryCommand> commands(Predicate<Step.Kind> wanted) {
        return Stream.of(Step.Kind.values())
                .filter(wanted)
                .map(kind -> SeatCommands.of(kind, Instant.EPOCH))
                .toList();
    }

    @Test
    void onlyStaffCanRaiseTheLevel() {
        assertThat(raise(Library.student(1), Level.ONE, 0)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
    }

    @Test
    void levelIsNotRaisedIfAnUpgradeHoldIsNewerThanTheLeadersCheck() {
        library.state.restore(new UpgradeHold(8, true));
        raise(Actor.SYSTEM, Level.ONE, 7);
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
        raise(Actor.SYSTEM, Level.ONE, 8);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
    }

    @Test
    void latestUpgradeHoldOrReleaseWins() {
        var held = UpgradeHold.of(5, new LibraryEvent.OperationExecuted(UpgradeHold.HOLD, "n1"))
                .orElseThrow();
        var released = UpgradeHold.of(9, new LibraryEvent.OperationExecuted(UpgradeHold.RELEASE, "n1"))
                .orElseThrow();
        assertThat(held).isEqualTo(new UpgradeHold(5, true));
        assertThat(held.newer(released)).isEqualTo(released);
        assertThat(released.newer(held)).isEqualTo(released);
        assertThat(UpgradeHold.of(10, new LibraryEvent.OperationExecuted("upgrade", "n1")))
                .isEmpty();
        for (UpgradeHold each : new UpgradeHold[] {UpgradeHold.NONE, held, released}) {
            assertThat(UpgradeHold.decode(each.encode())).isEqualTo(each);
        }
    }

    @Test
    void levelOfAFutureReleaseIsUnknown() {
        assertThat(Level.of(Level.NEWEST.number())).contains(Level.NEWEST);
        assertThat(Level.of(Level.NEWEST.number() + 1)).isEqualTo(Optional.empty());
        assertThat(Level.of(-1)).isEqualTo(Optional.empty());
    }
}
