package dlsms.core.model.value;

/**
 * A command, rule or format that a cluster uses only from a certain {@link Level} on. Code asks for the behaviour, as
 * in {@code state.has(Behaviour.FAIR_DEADLINES)}, and never compares levels. The constants are not stored anywhere.
 */
public enum Behaviour {
    /** The level is part of the state hash, and is stored in a format that release 0.1 rejects. */
    STORED_LEVEL(Level.ONE),
    /** A command and its events carry the reason that the caller gave. */
    CHANGE_REASONS(Level.ONE),
    /** The cluster's secret is used to protect the audit log's rows in PostgreSQL against tampering. */
    SEALED_AUDIT_LOG(Level.ONE),
    /** Operators can set the cluster's time back. */
    CLOCK_SET_BACK(Level.ONE),
    /** Accounts can be changed, blocked, imported and erased, and have groups, cards, codes and branches. */
    ACCOUNT_MANAGEMENT(Level.ONE),
    /** An account stores when its tokens and keys were last revoked. */
    SIGN_OUT_EVERYWHERE(Level.ONE),
    /** A student ID is taken if another account has an equivalent spelling of it. */
    NORMALIZED_STUDENT_IDS(Level.ONE),
    /** Seats can be changed and imported, and have labels, features, a capacity and a closure. */
    SEAT_DETAILS(Level.ONE),
    /** Branches and areas can have details such as a display name and a contact. */
    PLACE_DETAILS(Level.ONE),
    /** A typed branch or area name is replaced by its stored spelling. */
    STORED_PLACE_SPELLING(Level.ONE),
    /** Staff can set opening hours and the time zone. */
    OPENING_HOURS(Level.ONE),
    /** Staff can set booking rules. */
    BOOKING_RULES(Level.ONE),
    /** If a request is too early, the refusal reports the earliest time at which it would succeed. */
    EARLIEST_TIME_IN_REFUSALS(Level.ONE),
    /** One command can make several reservations atomically. */
    SEVERAL_RESERVATIONS_AT_ONCE(Level.ONE),
    /** A user can sit down at a free seat without a reservation. */
    WALK_INS(Level.ONE),
    /** A user can take a break, change the end, move to another seat and check out. */
    STAY_CHANGES(Level.ONE),
    /** A waitlist entry can ask for a time span with an end. */
    WAITLIST_TIME_SPANS(Level.ONE),
    /** Joining the waitlist again with the same request returns the existing entry. */
    IDEMPOTENT_WAITLIST_JOIN(Level.ONE),
    /** A released seat is not offered to the user who has just given it up. */
    NO_OFFER_OF_OWN_SEAT(Level.ONE),

    /** Accounts can be linked to university identities, and unlinked. */
    UNIVERSITY_IDENTITIES(Level.TWO),
    /** Accounts can expire, and the records of erased accounts are removed. */
    ACCOUNT_REMOVAL(Level.TWO),
    /** Erased accounts and retired seats don't count towards the limits on users and seats. */
    CAPACITY_COUNTS_ACTIVE_RECORDS(Level.TWO),
    /** Names can be dropped from history, and dropped reservations are kept as anonymous totals. */
    ANONYMOUS_TOTALS(Level.TWO),
    /** Notices are queued and delivered as emails, push messages and webhooks, as each user chooses. */
    MESSAGES(Level.TWO),
    /** Screens, gates and codes prove that a user is present. */
    PRESENCE_PROOFS(Level.TWO),
    /** A seat can be a group room, and a reservation can have guests and need an approval. */
    GROUP_ROOMS(Level.TWO),
    /** Places can be lent for long periods, directly or by an allocation. */
    LOANS(Level.TWO),
    /** Past reservations can be imported. */
    HISTORY_IMPORTS(Level.TWO),
    /** A seat can have a note for its users. */
    SEAT_NOTES(Level.TWO),
    /** The library as a whole has details, like a branch or an area. */
    LIBRARY_DETAILS(Level.TWO),
    /** A place can have names in English, German and Chinese. */
    TRANSLATED_PLACE_NAMES(Level.TWO),
    /** Booking rules can have text values, dates and an explanation, and store when each value was set. */
    RULE_TERMS(Level.TWO),
    /**
     * Adds the booking rules declared from {@code slots} up to, but excluding, {@code gap_minutes}. Also allows the
     * interval between permitted start times to exceed an hour.
     */
    EXTENDED_BOOKING_RULES(Level.TWO),
    /** A limit that is set for a branch or area counts only the reservations and the usage in that branch or area. */
    LIMITS_PER_PLACE(Level.TWO),
    /**
     * The limit on simultaneous seats can differ between places. A new reservation is checked against the limit for the
     * requested seat, and also against the limit for each other seat that the user holds at that time.
     */
    SEAT_LIMIT_OF_HELD_SEATS(Level.TWO),
    /**
     * The permitted start times, such as every 45 minutes, are counted from local midnight instead of midnight in UTC.
     */
    LOCAL_START_STEPS(Level.TWO),
    /**
     * The limit on how many days ahead a user can reserve is checked against the opening day on which the slot ends,
     * instead of the day on which it starts.
     */
    ADVANCE_LIMIT_BY_LAST_OPENING_DAY(Level.TWO),
    /**
     * A request to reserve is refused if the slot's check-in deadline has already passed. A request that sets
     * {@code late} is accepted anyway, and its reservation never counts as a no-show.
     */
    LATE_RESERVATIONS_REFUSED(Level.TWO),
    /**
     * A requested slot that has already begun is adjusted in two ways. If the seat's previous user left after the
     * slot's start, the start is moved to that time. For the length limits, the slot's times are truncated to whole
     * minutes.
     */
    STARTED_SLOTS_ADJUSTED(Level.TWO),
    /** A reservation that results from a move keeps the origin and details of the one that it replaces. */
    MOVES_CONTINUE_STAYS(Level.TWO),
    /** A move can change a reservation's time. */
    MOVES_TO_ANOTHER_TIME(Level.TWO),
    /** A suspension stores the no-shows that caused it. */
    SUSPENSION_KEEPS_ITS_NO_SHOWS(Level.TWO),
    /** A waitlist entry can ask for any seat of an area. */
    WAITLIST_FOR_AREAS(Level.TWO),
    /** Waiting users are notified when staff close or disallow the requested seats or times. */
    UNSATISFIABLE_WAIT_NOTICES(Level.TWO),

    /** The state hash is computed from the records' fields instead of their string representations. */
    FIELD_BASED_HASH(Level.THREE),
    /** Staff can have a role other than manager, and an assignment to all branches. */
    STAFF_ROLES(Level.THREE),
    /**
     * The rules authorize a command with the rights that the actor's account currently has. Being assigned to a branch
     * is not enough if those rights don't include the branch.
     */
    RIGHTS_FOLLOW_ACCOUNT(Level.THREE),
    /** Blocking a staff account withholds its rights. */
    BLOCK_WITHHOLDS_RIGHTS(Level.THREE),
    /** Branch names in a staff assignment are normalized to the spelling of the existing branches. */
    STORED_SPELLING_IN_ASSIGNMENTS(Level.THREE),
    /**
     * A card number can belong to only one account. An import that assigns a card to an account removes the card from
     * the account that had it before.
     */
    UNIQUE_CARDS(Level.THREE),
    /** The rules treat an erased account as one that doesn't exist. */
    ERASED_ACCOUNTS_ARE_UNKNOWN(Level.THREE),
    /** A single session or a calendar address can be revoked without signing the user out everywhere. */
    INDIVIDUAL_REVOCATION(Level.THREE),
    /** Users can stay signed in for several days. */
    STAY_SIGNED_IN(Level.THREE),
    /** Users behind a sign-in proxy sign out through a route on the node. */
    PROXY_SIGN_OUT_ROUTE(Level.THREE),
    /** Passwords can be reset by email, except through an address that was set without the password. */
    PASSWORD_RESETS(Level.THREE),
    /** The one-time codes of an import depend on the importing user as well as on the import's id. */
    IMPORT_CODES_PER_IMPORTER(Level.THREE),
    /** Staff can set terms of use, and users accept them. */
    TERMS_OF_USE(Level.THREE),
    /** Exports of personal data are recorded in the audit log. */
    AUDITED_EXPORTS(Level.THREE),
    /** Staff can replace the texts of pages and messages. */
    OWN_TEXTS(Level.THREE),
    /** A place can have names in languages other than English, German and Chinese. */
    PLACE_NAMES_IN_ANY_LANGUAGE(Level.THREE),
    /** Adds the booking rules from {@code gap_minutes} to {@code room_question}. */
    FURTHER_BOOKING_RULES(Level.THREE),
    /** The part of a fixed slot that lies within opening hours can be reserved. */
    PARTLY_OPEN_FIXED_SLOTS(Level.THREE),
    /** A new suspension doesn't replace one that lasts longer. */
    LONGER_SUSPENSION_STAYS(Level.THREE),
    /** The reservations of one stay are linked, and limits count them as one. */
    LINKED_STAYS(Level.THREE),
    /** A stay has one calendar UID, which includes the installation's id. */
    CALENDAR_IDS_PER_STAY(Level.THREE),
    /**
     * Reservations that are made together form a series. Guests can answer the invitations, and staff can decide on
     * approval, for a whole series at once.
     */
    RESERVATION_SERIES(Level.THREE),
    /** Extensions that a user makes after the start count towards a limit. */
    COUNTED_EXTENSIONS(Level.THREE),
    /** A user can undo the early end of a reservation. */
    UNDO(Level.THREE),
    /** A user can report a problem with a seat. */
    PROBLEM_REPORTS(Level.THREE),
    /** A user can request any seat that meets their preferences. */
    ANY_SEAT_REQUESTS(Level.THREE),
    /** Seats can be given out by a daily draw. */
    DAILY_DRAWS(Level.THREE),
    /**
     * Outages are detected, and deadlines are postponed after an outage, a closure, or a late approval or confirmation.
     */
    FAIR_DEADLINES(Level.THREE),
    /**
     * If a user moves a reservation after its start, the earlier of the two seats' check-in deadlines applies. If staff
     * move it, the user gets a new check-in window.
     */
    CHECK_IN_DEADLINE_OF_NEW_SEAT(Level.THREE),
    /**
     * A check-in request succeeds even if the reservation has already been checked in, either automatically or by
     * another member of the party.
     */
    REPEATED_CHECK_IN_ACCEPTED(Level.THREE),
    /** A user who has entered through a gate is checked in when a reservation starts. */
    CHECK_IN_WHILE_INSIDE(Level.THREE),
    /**
     * A passage that a gate reports late takes effect as of the time when it happened. For example, a gate that was
     * offline reports at 11:00 that a user entered at 10:00 and left at 10:30. The exit counts, although it happened
     * before the check-in was recorded.
     */
    DELAYED_GATE_REPORTS(Level.THREE),
    /** A proof that the user was present withdraws the no-show, and restores the seat if the user's rules allow it. */
    NO_SHOW_WITHDRAWAL(Level.THREE),
    /** A device can have a key for a single room. */
    ROOM_DEVICES(Level.THREE),
    /** A room reservation can carry the answer to the library's question. */
    ROOM_QUESTIONS(Level.THREE),
    /** A confirmed guest can check in on behalf of the host. */
    GUEST_CHECK_IN(Level.THREE),
    /** Booking rules also apply to guests. Each meeting counts as a seat that the guest holds. */
    RULES_BIND_GUESTS(Level.THREE),
    /**
     * A guest's confirmation can't be withdrawn at short notice if the reservation would be left with too few
     * confirmations.
     */
    BINDING_GUEST_CONFIRMATIONS(Level.THREE),
    /**
     * A guest list has one entry for each student ID or email address that the host entered, even if two of them belong
     * to the same user. Each account counts how often these identifiers have changed.
     */
    GUEST_ENTRY_PER_IDENTIFIER(Level.THREE),
    /** A seat can have several closures, which are added and removed individually. */
    MULTIPLE_CLOSURES(Level.THREE),
    /**
     * A reservation is displaced if any part of it becomes closed. It keeps its usable part and is marked as
     * interrupted.
     */
    PARTIAL_DISPLACEMENT(Level.THREE),
    /** When a seat moves to another area, that area's opening hours apply to its reservations and offers. */
    AREA_CHANGE_APPLIES_HOURS(Level.THREE),
    /** A seat is offered only to users who can take it, by a new reservation or by a move. */
    OFFERS_RESPECT_LIMITS(Level.THREE),
    /** A user's waitlist entries are reviewed when their reservations, offers or rules change. */
    WAITLIST_REVIEW(Level.THREE),
    /** Waiting users who are blocked or suspended don't prevent an extension. */
    EXTENSIONS_IGNORE_BARRED_WAITERS(Level.THREE),
    /**
     * Adds the optional kinds of notice, and notices of a guest's own answers to invitations. A notice can also name
     * the reservation that was replaced.
     */
    EXTENDED_NOTICES(Level.THREE),
    /** A webhook can have a token, and receive optional kinds of notice and users' own actions. */
    WEBHOOK_OPTIONS(Level.THREE),
    /**
     * Imports can add open reservations and those without an account, store their source, and correct or delete rows.
     */
    FULL_RESERVATION_IMPORTS(Level.THREE),
    /** Loans can be imported. */
    LOAN_IMPORTS(Level.THREE),
    /** The holder of a loan is notified when its seat is closed. */
    LOAN_CLOSURE_NOTICES(Level.THREE),
    /**
     * Staff can record a key as handed over for a new loan even if the user never returned that key after their
     * previous loan of the same place.
     */
    HANDOVER_OF_KEPT_KEY(Level.THREE),
    /**
     * If a user's loan is followed by another loan of the same place, the key is transferred to the new loan
     * automatically. Reminders to return a key are postponed until the branch is open.
     */
    SCHEDULED_KEY_HANDLING(Level.THREE),
    /** An overdue loan can still be extended. */
    LATE_LOAN_EXTENSIONS(Level.THREE),

    /** Booking rules can be limited to days of the week. */
    WEEKDAY_RULES(Level.FOUR),
    /** Adds the booking rule {@code limits_for_desk_staff}. */
    DESK_STAFF_LIMITS(Level.FOUR),
    /** If the rules allow only walk-ins, the refusal of a reservation tells the user to take a free seat instead. */
    WALK_IN_ONLY_REFUSAL(Level.FOUR),
    /**
     * A retried request is recognized by a hash of the caller's original input, as well as by the command built from
     * that input. A retry is thus detected even if the same input now produces a different command.
     */
    DEDUPLICATION_BY_INPUT_HASH(Level.FOUR),
    /**
     * Replacement seats and waitlist offers are chosen with the same seat ranking as requests for any seat. A room is
     * assigned only to a party of a suitable size.
     */
    UNIFIED_SEAT_RANKING(Level.FOUR),
    /**
     * A report that a seat is occupied or broken is stored with the seat. While the report is open, the seat is not
     * assigned to anybody automatically. The number of reports per user is limited.
     */
    SEAT_REPORTS(Level.FOUR),
    /**
     * In draws and offers, users who request an accessible desk have precedence for such desks. Failing to win such a
     * desk counts as a lost draw.
     */
    ACCESSIBLE_DESKS_FIRST(Level.FOUR),
    /** The draw entries of one party share one random rank, and win at most one room at a time. */
    ONE_CHANCE_PER_PARTY(Level.FOUR),
    /** A blocked account can't confirm an invitation, and its confirmations are withdrawn. */
    BLOCKED_GUESTS_EXCLUDED(Level.FOUR),
    /** Closures, outages and changes of the time zone shorten or end draw entries, waitlist entries and offers. */
    DISPLACED_REQUESTS(Level.FOUR),
    /** An interrupted stay incurs no penalty, and its draw priority is refunded if the user loses the seat. */
    INTERRUPTED_STAYS_EXCUSED(Level.FOUR),
    /** A stay is in use while any member of its party is known to be there. */
    PARTY_PRESENCE(Level.FOUR),
    /** An entry through a gate counts even if it is reported out of order, after a more recent passage. */
    UNORDERED_PASSAGES(Level.FOUR),
    /** An early check-in occupies the seat from that moment. */
    EARLY_CHECK_IN_HOLDS_SEAT(Level.FOUR),
    /** A user who returns late from a break gets no penalty if the reservation was checked in automatically. */
    LATE_RETURN_NEEDS_CHECK_IN(Level.FOUR),
    /**
     * A host gets no penalty if the last guest confirms so late that the host has less than the usual time to check in.
     */
    LATE_CONFIRMATION_EXCUSES_HOST(Level.FOUR),
    /**
     * Changes how undos, moves and extensions are checked. An undo skips some of the checks for new reservations. If a
     * reservation is exempt from quotas, the exemption covers only its original seat and time, and doesn't
     * automatically carry over to a move or an extension.
     */
    CONTINUATION_CHECKS(Level.FOUR),
    /** The rules for groups, release times and daily quotas are checked for every opening day that a period spans. */
    PER_DAY_RULE_CHECKS(Level.FOUR),
    /**
     * If a confirmation deadline is relative to the reservation's start, the deadline is recomputed when staff or a
     * closure change the start.
     */
    CONFIRM_DEADLINE_FOLLOWS_START(Level.FOUR),
    /**
     * A daylight saving change can make a fixed slot's elapsed length differ from its wall-clock length. Such a slot
     * satisfies a length rule if either of the two lengths does.
     */
    WALL_CLOCK_SLOT_LENGTHS(Level.FOUR),
    /** Any session can be revoked individually, and a revoked session never becomes valid again. */
    SESSION_REVOCATION(Level.FOUR),
    /**
     * Issued keys are recorded. If an account gains rights that the issuer of one of its credentials didn't have, that
     * credential is revoked, so that the issuer can't use it to obtain those rights.
     */
    CREDENTIAL_ORIGINS(Level.FOUR),
    /** An account with a local password can have an authenticator app as its second factor. */
    SECOND_FACTORS(Level.FOUR),
    /** The audit log shows the library's terms of use and links. */
    AUDITED_LIBRARY_DETAILS(Level.FOUR),
    /** A node keeps the result of the daily health checks in its data folder. */
    HEALTH_FILE(Level.FOUR),
    /** Areas and seats can have a picture and descriptions. */
    PICTURES(Level.FOUR),
    /** The library has a default language, and an account records the language in which its user sees the pages. */
    FALLBACK_LANGUAGES(Level.FOUR),
    /** The terms of use can have translations, and an acceptance records which one the user read. */
    TRANSLATED_TERMS(Level.FOUR),
    /** The state stores when the content of calendar entries last changed. */
    CALENDAR_CHANGE_TIMES(Level.FOUR),

    // --- Level 5

    /**
     * Without a rule for offers, an offer stands while its seat is free, and the next user is notified after a default
     * time. {@code offer_minutes} can be 0.
     */
    STANDING_OFFERS(Level.FIVE),
    /** An offer that moves a running reservation also extends it to the offered end. */
    MOVE_COVERS_OFFER(Level.FIVE),
    /** A seat is offered however it has become free, including by the end of a closure. */
    ALL_FREED_TIME_OFFERED(Level.FIVE),
    /** The rest of a period for which the user waits satisfies the rules for lengths if the whole period does. */
    REMAINDER_OF_AWAITED_PERIOD(Level.FIVE),
    /**
     * A user who waits for any seat of a branch with desks is not offered a group room. Whether an entry is possible
     * depends only on the seats that it can be offered.
     */
    WAITING_FOR_WANTED_SEATS(Level.FIVE),
    /**
     * An offer ends when it is too late to accept it. An ordinary desk is offered instead of an accessible one exactly
     * if the user can take it from their desired time on.
     */
    ONLY_USABLE_OFFERS(Level.FIVE),
    /** A winner of the daily draw who loses the seat to the library waits ahead of those who lost the draw. */
    DISPLACED_WINNERS_FIRST(Level.FIVE),
    /** No break ends before the reservation's check-in deadline. */
    BREAKS_LAST_UNTIL_CHECK_IN_DEADLINE(Level.FIVE),
    /** A check-in carries over to the user's next reservation of the same desk. */
    CHECK_IN_CARRIES_OVER(Level.FIVE),
    /** A stay that staff end or shorten for the library's reasons is interrupted. */
    STAFF_INTERRUPT_STAYS(Level.FIVE),
    /** An interrupted stay that runs past midnight costs no reservation of the second day's quota either. */
    INTERRUPTION_COVERS_ALL_DAYS(Level.FIVE),
    /** For a request past midnight, the second day's quota counts only the place that sets it on that day. */
    DAILY_QUOTA_COUNTS_OWN_PLACE(Level.FIVE),
    /** Giving up a reported seat has no penalty, like staying away from it. */
    REPORTED_SEAT_EXCUSES_CANCELLATION(Level.FIVE),
    /** A withdrawn no-show is refunded to the quota even if no-shows no longer use it. */
    REFUNDS_OUTLAST_THEIR_RULE(Level.FIVE),
    /** The priority spent on a win can still be refunded after an early check-out has been undone. */
    RESUMED_WINS_REFUNDED(Level.FIVE),
    /** A quota for some weekdays counts only the reservations on those days. */
    QUOTAS_COUNT_OWN_WEEKDAYS(Level.FIVE),
    /** A user is notified at once if a change of the rules makes their draw entry impossible. */
    DRAW_ENTRIES_FOLLOW_RULES(Level.FIVE),
    /** A waiting user is also notified if a quota, their group or a cut in the draw makes their entry impossible. */
    WAITLIST_FOLLOWS_RULES(Level.FIVE),
    /** A user is notified if their reserved desk is no longer accessible. */
    LOST_ACCESSIBILITY_NOTICES(Level.FIVE),
    /** The library can set the default channels of messages, and a reminder some hours before a start. */
    MESSAGE_DEFAULTS(Level.FIVE),
    /** One command of the daily draw decides fewer entries, so that other requests wait less. */
    SMALLER_DRAW_BATCHES(Level.FIVE),
    /** One command can change several seats, so that no reservation moves to a seat that is closed next. */
    SEVERAL_SEATS_AT_ONCE(Level.FIVE),
    /** The library can define its own seat features, which seats and requests use like the built-in ones. */
    OWN_SEAT_FEATURES(Level.FIVE),
    /** Adds the booking rule {@code open_minutes_max}. */
    OPEN_TIME_LIMIT(Level.FIVE),
    /** Adds the booking rule {@code turnover_minutes}. */
    TURNOVERS(Level.FIVE),
    /** The report of a problem with a seat can say what is wrong. */
    REPORT_DESCRIPTIONS(Level.FIVE),
    /** A reported room that is given up and taken back counts towards its guests' quotas again. */
    UNDO_RECOUNTS_GUESTS(Level.FIVE),
    /** A branch can show the free times of its rooms without sign-in. */
    PUBLIC_ROOM_TIMES(Level.FIVE),

    // --- Level 6

    /** A break that outlasts a reservation carries over to the user's next reservation of the same seat. */
    BREAK_CARRIES_OVER(Level.SIX),
    /** A stay whose end the library has cut is no longer interrupted once it reaches that end again. */
    REGAINED_TIME_ENDS_INTERRUPTION(Level.SIX),
    /** The description of a seat report is stored with its author, and erased with the author's account. */
    REPORT_AUTHORS(Level.SIX),
    /** A displaced winner also comes first for an ordinary desk that is offered instead of an accessible one. */
    DISPLACED_WINNERS_FIRST_FOR_OTHER_DESK(Level.SIX),
    /** A user gets a message, and their calendar an update, if rules or other people change their next step. */
    NEXT_STEP_NOTICES(Level.SIX),
    /** A change of settings can depend on their revision, so that it doesn't overwrite another change. */
    SETTINGS_REVISIONS(Level.SIX),
    /** Seat notes keep signs such as "²", and a new area whose id loses them gets them in its display name. */
    TYPED_SPELLING(Level.SIX),
    /** The library and each branch can have a notice that everybody sees until a given time. */
    PUBLIC_NOTICES(Level.SIX),
    /** The rules that need several people don't apply to a seat for one. */
    SINGLE_SEATS_NEED_NO_PARTY(Level.SIX);

    private final Level level;

    Behaviour(Level level) {
        this.level = level;
    }

    /** Returns the level that introduces the behaviour. */
    public Level level() {
        return level;
    }
}
