package dlsms.core.rules.accounts;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TermsRulesTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot morning = campus.from("08:00", "12:00");
    private final Slot afternoon = campus.from("14:00", "16:00");

    private void set(String text, boolean correction) {
        assertThat(library.does(new PrivacyCommand.SetTerms(text, "", correction, new TreeMap<>())))
                .isInstanceOf(Outcome.Changed.class);
    }

    private Outcome annAccepts(int version) {
        return ann.does(new PrivacyCommand.AcceptTerms(version));
    }

    @Test
    void everyNewRequestNeedsTheTerms() {
        Reservation room = accepted(ben.reserves(ROOM, afternoon, ann));
        set("Be quiet.", false);
        assertThat(List.of(
                        ann.reserves(DESK, morning),
                        ann.reservesSeveral(DESK, morning, afternoon),
                        ann.reservesAny(morning, anyIn("")),
                        ann.sitsDown(DESK, morning.end()),
                        ann.confirms(room),
                        ann.entersDraw(afternoon, anyIn("")),
                        ann.does(new LibraryCommand.JoinWaitlist(ann.id(), Optional.of(DESK), "", Optional.empty())),
                        ann.does(new AllocationCommand.Apply(1, "code", List.of(), true)),
                        ann.does(new AllocationCommand.Accept(1, ann.id(), 0, false)),
                        ann.does(new LoanCommand.ExtendLoan(1, Optional.empty()))))
                .containsOnly(Refusal.TERMS_NOT_ACCEPTED.rejected());
        accepted(ann.declines(room));
    }

    @Test
    void staffCanReserveForAUserWhoHasNotAccepted() {
        set("Be quiet.", false);
        accepted(ann.checksIn(accepted(library.reserve(1, 1, morning))));
        assertThat(ann.details().access().terms()).isEmpty();
    }

    @Test
    void existingReservationsCanBeUsedChangedAndCancelled() {
        Reservation desk = accepted(ann.reserves(DESK, morning));
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        accepted(ben.confirms(room));
        set("Be quiet.", false);
        accepted(ann.checksIn(desk));
        accepted(ann.changesEnd(room, campus.at("17:00")));
        campus.waitsUntil("09:00");
        accepted(ann.checksOut(accepted(ann.moves(desk, OTHER_DESK))));
        accepted(ann.cancels(room));
    }

    @Test
    void earlierWaitlistEntryGetsItsOfferAndTakingItNeedsTheTerms() {
        campus.sets("{hold_minutes: 15}");
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.of(DESK), "Main", Optional.of(afternoon.start()), Optional.of(afternoon.end()), ""));
        set("Be quiet.", false);
        accepted(ben.cancels(taken));
        assertThat(library.state.offersOf(DESK)).hasSize(1);
        refused(Refusal.TERMS_NOT_ACCEPTED, ann.reserves(DESK, afternoon));
        annAccepts(1);
        accepted(ann.reserves(DESK, afternoon));
    }

    @Test
    void earlierDrawEntryCanWin() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(campus.from("2026-03-03 09:00", "13:00"), anyIn(""));
        set("Be quiet.", false);
        campus.waitsUntil("18:00");
        library.does(new DrawCommand.ServeDraw(1));
        assertThat(library.reservations()).hasSize(1);
    }

    @Test
    void newVersionAsksAgainButACorrectionDoesNot() {
        set("Be qiuet.", false);
        annAccepts(1);
        set("Be quiet.", true);
        accepted(ann.reserves(DESK, morning));
        set("No food.", false);
        refused(Refusal.TERMS_CHANGED, annAccepts(1));
        refused(Refusal.TERMS_NOT_ACCEPTED, ann.reserves(TABLE, afternoon));
        annAccepts(2);
        accepted(ann.reserves(TABLE, afternoon));
    }

    @Test
    void versionIsNotReusedAfterRemoval() {
        set("Be quiet.", false);
        annAccepts(1);
        set("", false);
        accepted(ben.reserves(TABLE, morning));
        set("No food.", true);
        refused(Refusal.TERMS_NOT_ACCEPTED, ann.reserves(DESK, morning));
    }

    @Test
    void acceptanceKeepsItsFirstTimeUntilErasure() {
        set("Be quiet.", false);
        annAccepts(1);
        campus.waitsUntil("09:00");
        annAccepts(1);
        assertThat(ann.details().access().terms().orElseThrow().time()).isEqualTo(morning.start());
        library.does(new LibraryCommand.EraseUser(ann.id()));
        refused(Refusal.ACCOUNT_UNKNOWN, annAccepts(1));
        assertThat(ann.details().access().terms()).isEmpty();
    }
}
