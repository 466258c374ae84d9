package dlsms.core.rules;

import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;

import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks guards that random commands and terms rarely reach. */
class GuardsTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;

    @Test
    void oneEntryEndsOnlyALimitedNumberOfAccounts() {
        List<UserId> tooMany = IntStream.rangeClosed(1, AccountCommand.ACCOUNTS_MAX + 1)
                .mapToObj(UserId::new)
                .toList();

        refused(Refusal.LIMIT_REACHED, library.does(new AccountCommand.EndAccounts(tooMany, 30)));
    }

    @Test
    void accountCannotTakeAnotherAccountsId() {
        refused(
                Refusal.STUDENT_ID_TAKEN,
                library.does(
                        new LibraryCommand.ChangeUser(ann.id(), UserChange.NONE.withStudentId(Optional.of("Cem")))));
    }

    @Test
    void namesAreKeptNoLongerThanTheLimit() {
        var command = new NameRetentionCommand.KeepNames(Policy.DEFAULT.retentionDaysMax() + 1);

        refused(Refusal.LIMIT_REACHED, library.does(Actor.SYSTEM, command));
    }

    @Test
    void moveDoesNotAnswerAReportThatTheSeatIsEmpty() {
        campus.sets("{presence: 'code'}");
        Reservation own = accepted(ann.does(
                new LibraryCommand.SitDown(ann.id(), Campus.TABLE, campus.at("12:00"), Optional.of(Proof.CODE))));
        campus.waitsUntil("09:00");
        accepted(ben.does(new PresenceCommand.ReportEmpty(Campus.TABLE, Optional.of(Proof.CODE))));

        refused(Refusal.CODE_NEEDED, ann.moves(own, Campus.OTHER_TABLE));
    }
}
