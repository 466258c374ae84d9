package dlsms.feature.settings;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds tables of time zone offsets from this node's JDK, because the state machine has no time zone data of its own.
 * The leader renews the tables in use years before they end, or when it has newer data. Only one thread may call {@link
 * #renewIfDue}.
 */
public final class TimeZones {

    private static final int YEARS_AHEAD = 6;
    private static final Duration AHEAD_MIN = Duration.ofDays(4 * 365);
    private static final Duration PACE = Duration.ofHours(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;
    private Instant next = Instant.MIN;

    public TimeZones(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns a zone's offsets since the start of last year, or empty if the zone is unknown.
     *
     * @param typed the zone's id, case-insensitive
     */
    public static Optional<ZoneOffsets> table(String typed, Instant now) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.equalsIgnoreCase(typed.strip()))
                .findFirst()
                .map(id -> table(ZoneId.of(id), now.atOffset(ZoneOffset.UTC).getYear()));
    }

    private static ZoneOffsets table(ZoneId zone, int year) {
        ZoneRules rules = zone.getRules();
        Instant from = begin(year - 1);
        Instant until = begin(year + YEARS_AHEAD);
        List<ZoneOffsets.Change> changes = new ArrayList<>();
        changes.add(new ZoneOffsets.Change(from, rules.getOffset(from).getTotalSeconds()));
        ZoneOffsetTransition change = rules.nextTransition(from);
        while (change != null && change.getInstant().isBefore(until)) {
            changes.add(new ZoneOffsets.Change(
                    change.getInstant(), change.getOffsetAfter().getTotalSeconds()));
            change = rules.nextTransition(change.getInstant());
        }
        return new ZoneOffsets(
                zone.getId(), ZoneRulesProvider.getVersions(zone.getId()).lastKey(), changes, until);
    }

    private static Instant begin(int year) {
        return LocalDate.of(year, 1, 1).atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    /** Renews outdated time zone tables, at most once an hour and only on the leader. Must be called periodically. */
    public void renewIfDue() {
        if (!gateway.node().leads() || gateway.now().isBefore(next)) {
            return;
        }
        next = gateway.now().plus(PACE);
        gateway.read(Call.bySystem("", TIMEOUT), this::outdated).thenAccept(result -> {
            if (result instanceof Result.Ok<List<ZoneOffsets>>(List<ZoneOffsets> renewed, var ignored)) {
                renewed.forEach(zone -> gateway.propose(
                        Call.bySystem("", TIMEOUT),
                        new SeatCommand.RenewTimeZone(zone),
                        Outcome.class,
                        outcome -> outcome));
            }
        });
    }

    private List<ZoneOffsets> outdated(SeatState state) {
        return state.calendars().all().stream()
                .flatMap(hours -> hours.zone().stream())
                .distinct()
                .flatMap(known -> table(known.zone(), gateway.now()).filter(fresh -> isBetter(fresh, known)).stream())
                .distinct()
                .toList();
    }

    private boolean isBetter(ZoneOffsets fresh, ZoneOffsets known) {
        int newer = fresh.data().compareTo(known.data());
        return newer > 0 || newer == 0 && known.until().isBefore(gateway.now().plus(AHEAD_MIN));
    }
}
