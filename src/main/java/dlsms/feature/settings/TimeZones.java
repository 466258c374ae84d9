package dlsms.feature.settings;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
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
 * The leader replaces a stored table years before it runs out, or as soon as its own JDK has newer time zone data. Only
 * one thread may call {@link #renewIfDue}.
 *
 * <p>A table covers at least five years. Correcting a zone moves no reservation, because that could move reservations
 * into the past or onto each other, and would surprise programs that reserved an instant.
 */
public final class TimeZones {

    private static final int OFFSET_TABLE_YEARS_AHEAD = 6;
    private static final Duration REMAINING_VALIDITY_MIN = Duration.ofDays(4 * 365);
    private static final Duration RENEWAL_CHECK_INTERVAL = Duration.ofHours(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;
    private Instant nextCheckAt = Instant.MIN;

    public TimeZones(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns a zone's offsets since the start of last year, or empty if the zone is unknown.
     *
     * @param zoneId the zone's id, case-insensitive
     */
    public static Optional<ZoneOffsets> offsetTable(String zoneId, Instant now) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.equalsIgnoreCase(zoneId.strip()))
                .findFirst()
                .map(id ->
                        offsetTable(ZoneId.of(id), now.atOffset(ZoneOffset.UTC).getYear()));
    }

    private static ZoneOffsets offsetTable(ZoneId zone, int year) {
        ZoneRules rules = zone.getRules();
        Instant from = startOfYear(year - 1);
        Instant until = startOfYear(year + OFFSET_TABLE_YEARS_AHEAD);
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

    private static Instant startOfYear(int year) {
        return LocalDate.of(year, 1, 1).atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    /**
     * Renews outdated time zone tables, at most once an hour and only on the leader. Must be called periodically. Never
     * blocks.
     */
    public void renewIfDue() {
        if (!gateway.node().isLeader() || gateway.now().isBefore(nextCheckAt)) {
            return;
        }
        nextCheckAt = gateway.now().plus(RENEWAL_CHECK_INTERVAL);
        Blocking.start(this::renew);
    }

    private void renew() {
        try {
            gateway.read(Call.bySystem("", TIMEOUT), this::renewedTables).forEach(this::store);
        } catch (FailureException _) {
            // The next check tries again.
        }
    }

    private void store(ZoneOffsets table) {
        try {
            gateway.propose(Call.bySystem("", TIMEOUT), new LibraryCommand.RenewTimeZone(table));
        } catch (FailureException _) {
            // The next check tries again.
        }
    }

    private List<ZoneOffsets> renewedTables(LibraryState state) {
        return state.calendars().all().stream()
                .flatMap(hours -> hours.zone().stream())
                .distinct()
                .flatMap(
                        storedTable -> offsetTable(storedTable.zone(), gateway.now())
                                .filter(newTable -> shouldReplace(newTable, storedTable))
                                .stream())
                .distinct()
                .toList();
    }

    private boolean shouldReplace(ZoneOffsets newTable, ZoneOffsets storedTable) {
        int versionOrder = newTable.data().compareTo(storedTable.data());
        return versionOrder > 0
                || versionOrder == 0
                        && storedTable.until().isBefore(gateway.now().plus(REMAINING_VALIDITY_MIN));
    }
}
