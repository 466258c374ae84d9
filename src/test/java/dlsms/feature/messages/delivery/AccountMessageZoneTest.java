package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.rules.Campus;
import dlsms.feature.settings.TimeZones;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A message about an account names no place, so it has no time zone of its own. */
class AccountMessageZoneTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);

    @Test
    void usesTheZoneOfAllBranchesOrElseTheFirstOneSet() {
        setZone(new Scope("Main", ""), "Asia/Tokyo");
        campus.addSeat("Abroad", "Hall");
        setZone(new Scope("Abroad", ""), "Asia/Dubai");
        assertThat(zoneOfBlockMessage()).isEqualTo("Asia/Tokyo");

        setZone(Scope.ALL, "Europe/Berlin");
        assertThat(zoneOfBlockMessage()).isEqualTo("Europe/Berlin");
    }

    private void setZone(Scope scope, String zone) {
        var hours = new LibraryCommand.UsualHours(TimeZones.offsetTable(zone, campus.library.now()), new TreeMap<>());
        campus.library.does(
                new LibraryCommand.SetOpeningHours(scope, Optional.of(hours), new TreeMap<>(), new TreeSet<>(), false));
    }

    private String zoneOfBlockMessage() {
        setBlocked(false);
        setBlocked(true);
        return mailbox.of(campus.ann, Kind.BLOCKED).getLast().library().zone().getId();
    }

    private void setBlocked(boolean isBlocked) {
        campus.library.does(
                new LibraryCommand.ChangeUser(campus.ann.id(), UserChange.NONE.withBlocked(Optional.of(isBlocked))));
    }
}
