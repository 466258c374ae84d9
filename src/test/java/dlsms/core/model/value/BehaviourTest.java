package dlsms.core.model.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pins the behaviours of the released levels. If one moved, nodes of two releases would decide differently. */
class BehaviourTest {

    private static final String LEVEL_ONE = """
            STORED_LEVEL CHANGE_REASONS SEALED_AUDIT_LOG CLOCK_SET_BACK ACCOUNT_MANAGEMENT SIGN_OUT_EVERYWHERE
            NORMALIZED_STUDENT_IDS SEAT_DETAILS PLACE_DETAILS STORED_PLACE_SPELLING OPENING_HOURS BOOKING_RULES
            EARLIEST_TIME_IN_REFUSALS SEVERAL_RESERVATIONS_AT_ONCE WALK_INS STAY_CHANGES WAITLIST_TIME_SPANS
            IDEMPOTENT_WAITLIST_JOIN NO_OFFER_OF_OWN_SEAT
            """;

    private static final String LEVEL_TWO = """
            UNIVERSITY_IDENTITIES ACCOUNT_REMOVAL CAPACITY_COUNTS_ACTIVE_RECORDS ANONYMOUS_TOTALS MESSAGES
            PRESENCE_PROOFS GROUP_ROOMS LOANS HISTORY_IMPORTS SEAT_NOTES LIBRARY_DETAILS TRANSLATED_PLACE_NAMES
            RULE_TERMS EXTENDED_BOOKING_RULES LIMITS_PER_PLACE SEAT_LIMIT_OF_HELD_SEATS LOCAL_START_STEPS
            ADVANCE_LIMIT_BY_LAST_OPENING_DAY LATE_RESERVATIONS_REFUSED STARTED_SLOTS_ADJUSTED MOVES_CONTINUE_STAYS
            MOVES_TO_ANOTHER_TIME SUSPENSION_KEEPS_ITS_NO_SHOWS WAITLIST_FOR_AREAS UNSATISFIABLE_WAIT_NOTICES
            """;

    private static final String LEVEL_THREE = """
            FIELD_BASED_HASH STAFF_ROLES RIGHTS_FOLLOW_ACCOUNT BLOCK_WITHHOLDS_RIGHTS STORED_SPELLING_IN_ASSIGNMENTS
            UNIQUE_CARDS ERASED_ACCOUNTS_ARE_UNKNOWN INDIVIDUAL_REVOCATION STAY_SIGNED_IN PROXY_SIGN_OUT_ROUTE
            PASSWORD_RESETS IMPORT_CODES_PER_IMPORTER TERMS_OF_USE AUDITED_EXPORTS OWN_TEXTS
            PLACE_NAMES_IN_ANY_LANGUAGE FURTHER_BOOKING_RULES PARTLY_OPEN_FIXED_SLOTS LONGER_SUSPENSION_STAYS
            LINKED_STAYS CALENDAR_IDS_PER_STAY RESERVATION_SERIES COUNTED_EXTENSIONS UNDO PROBLEM_REPORTS
            ANY_SEAT_REQUESTS DAILY_DRAWS FAIR_DEADLINES CHECK_IN_DEADLINE_OF_NEW_SEAT REPEATED_CHECK_IN_ACCEPTED
            CHECK_IN_WHILE_INSIDE DELAYED_GATE_REPORTS NO_SHOW_WITHDRAWAL ROOM_DEVICES ROOM_QUESTIONS GUEST_CHECK_IN
            RULES_BIND_GUESTS BINDING_GUEST_CONFIRMATIONS GUEST_ENTRY_PER_IDENTIFIER MULTIPLE_CLOSURES
            PARTIAL_DISPLACEMENT AREA_CHANGE_APPLIES_HOURS OFFERS_RESPECT_LIMITS WAITLIST_REVIEW
            EXTENSIONS_IGNORE_BARRED_WAITERS EXTENDED_NOTICES WEBHOOK_OPTIONS FULL_RESERVATION_IMPORTS LOAN_IMPORTS
            LOAN_CLOSURE_NOTICES HANDOVER_OF_KEPT_KEY SCHEDULED_KEY_HANDLING LATE_LOAN_EXTENSIONS
            """;

    private static final String LEVEL_FOUR = """
            WEEKDAY_RULES DESK_STAFF_LIMITS WALK_IN_ONLY_REFUSAL DEDUPLICATION_BY_INPUT_HASH UNIFIED_SEAT_RANKING
            SEAT_REPORTS ACCESSIBLE_DESKS_FIRST ONE_CHANCE_PER_PARTY BLOCKED_GUESTS_EXCLUDED DISPLACED_REQUESTS
            INTERRUPTED_STAYS_EXCUSED PARTY_PRESENCE UNORDERED_PASSAGES EARLY_CHECK_IN_HOLDS_SEAT
            LATE_RETURN_NEEDS_CHECK_IN LATE_CONFIRMATION_EXCUSES_HOST CONTINUATION_CHECKS PER_DAY_RULE_CHECKS
            CONFIRM_DEADLINE_FOLLOWS_START WALL_CLOCK_SLOT_LENGTHS SESSION_REVOCATION CREDENTIAL_ORIGINS
            SECOND_FACTORS AUDITED_LIBRARY_DETAILS HEALTH_FILE PICTURES FALLBACK_LANGUAGES TRANSLATED_TERMS
            CALENDAR_CHANGE_TIMES
            """;

    private static final String LEVEL_FIVE = """
            STANDING_OFFERS MOVE_COVERS_OFFER ALL_FREED_TIME_OFFERED REMAINDER_OF_AWAITED_PERIOD
            WAITING_FOR_WANTED_SEATS ONLY_USABLE_OFFERS DISPLACED_WINNERS_FIRST BREAKS_LAST_UNTIL_CHECK_IN_DEADLINE
            CHECK_IN_CARRIES_OVER STAFF_INTERRUPT_STAYS INTERRUPTION_COVERS_ALL_DAYS DAILY_QUOTA_COUNTS_OWN_PLACE
            REPORTED_SEAT_EXCUSES_CANCELLATION REFUNDS_OUTLAST_THEIR_RULE RESUMED_WINS_REFUNDED
            QUOTAS_COUNT_OWN_WEEKDAYS DRAW_ENTRIES_FOLLOW_RULES WAITLIST_FOLLOWS_RULES LOST_ACCESSIBILITY_NOTICES
            MESSAGE_DEFAULTS SMALLER_DRAW_BATCHES SEVERAL_SEATS_AT_ONCE OWN_SEAT_FEATURES OPEN_TIME_LIMIT TURNOVERS
            REPORT_DESCRIPTIONS UNDO_RECOUNTS_GUESTS PUBLIC_ROOM_TIMES
            """;

    private static final String LEVEL_SIX = """
            BREAK_CARRIES_OVER REGAINED_TIME_ENDS_INTERRUPTION REPORT_AUTHORS DISPLACED_WINNERS_FIRST_FOR_OTHER_DESK
            NEXT_STEP_NOTICES SETTINGS_REVISIONS TYPED_SPELLING PUBLIC_NOTICES SINGLE_SEATS_NEED_NO_PARTY
            """;

    private static final Map<Level, String> RELEASED = Map.of(
            Level.ZERO,
            "",
            Level.ONE,
            LEVEL_ONE,
            Level.TWO,
            LEVEL_TWO,
            Level.THREE,
            LEVEL_THREE,
            Level.FOUR,
            LEVEL_FOUR,
            Level.FIVE,
            LEVEL_FIVE,
            Level.SIX,
            LEVEL_SIX);

    @Test
    void releasedLevelsKeepExactlyTheirBehaviours() {
        RELEASED.forEach((level, names) -> assertThat(introducedBy(level))
                .as("level %s", level)
                .containsExactlyInAnyOrderElementsOf(Stream.of(names.split("\\s+"))
                        .filter(name -> !name.isEmpty())
                        .toList()));
    }

    @Test
    void everyLevelBelowTheNewestIsPinned() {
        assertThat(RELEASED.keySet()).containsAll(List.of(Level.values()).subList(0, Level.NEWEST.number()));
    }

    @ParameterizedTest
    @EnumSource
    void levelHasItsOwnBehavioursAndThoseOfLowerLevels(Level level) {
        assertThat(Stream.of(Behaviour.values()).filter(level::has).map(Behaviour::name))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Level.values())
                        .limit(level.number() + 1L)
                        .flatMap(lower -> introducedBy(lower).stream())
                        .toList());
    }

    private static List<String> introducedBy(Level level) {
        return Stream.of(Behaviour.values())
                .filter(behaviour -> behaviour.level() == level)
                .map(Behaviour::name)
                .toList();
    }
}
