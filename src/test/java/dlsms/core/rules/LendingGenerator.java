package dlsms.core.rules;

import dlsms.core.lot.RandomTickets;
import dlsms.core.lot.Ticket;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.Application;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Policy;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.AllocationCommand.Accept;
import dlsms.core.seat.command.AllocationCommand.Announce;
import dlsms.core.seat.command.AllocationCommand.Apply;
import dlsms.core.seat.command.AllocationCommand.CancelAllocation;
import dlsms.core.seat.command.AllocationCommand.EnterNumber;
import dlsms.core.seat.command.AllocationCommand.RemoveTicket;
import dlsms.core.seat.command.AllocationCommand.TakeOut;
import dlsms.core.seat.command.AllocationCommand.Withdraw;
import dlsms.core.seat.command.ImportLoans;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.LoanCommand.AddLoanPlaces;
import dlsms.core.seat.command.LoanCommand.EndLoan;
import dlsms.core.seat.command.LoanCommand.ExtendLoan;
import dlsms.core.seat.command.LoanCommand.HandOver;
import dlsms.core.seat.command.LoanCommand.Lend;
import dlsms.core.seat.command.LoanCommand.Remind;
import dlsms.core.seat.command.LoanCommand.RemoveLoanPlace;
import dlsms.core.seat.command.LoanCommand.SetOutOfOrder;
import dlsms.core.seat.command.LoanCommand.TakeBack;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Generates random loan and allocation commands for a {@link Term}. */
public final class LendingGenerator implements CommandGenerator {

    /** A policy under which a tick processes only two records, so other commands can run in the middle of a step. */
    public static final Policy POLICY = Limits.duePerTick(2);

    private final Random dice;
    private final List<SeatCommand> setup = new ArrayList<>(Term.setup());

    public LendingGenerator(Random dice) {
        this.dice = dice;
        setup.add(Term.joinsGroup(dice.nextInt(1, 3), "PhD"));
        setup.add(new NamesCommand.KeepNames(dice.nextInt(3) * 20));
    }

    @Override
    public List<SeatCommand> setup() {
        return List.copyOf(setup);
    }

    @Override
    public Drawn next(SeatState state, Instant now) {
        LoanBook book = state.loans();
        List<Allocation> running =
                book.recentAllocations().filter(each -> each.isRunning(now)).toList();
        int kind = dice.nextInt(100);
        if (kind < 25) {
            long hours = kind > 0 ? dice.nextInt(12) : 24L * dice.nextInt(dice.nextInt(4) == 0 ? 600 : 40);
            return new Drawn(Duration.ofHours(hours), Actor.SYSTEM, new SeatCommand.Tick());
        }
        if (running.isEmpty() && kind < 35 || kind == 25) {
            return staff(new Announce(
                    Term.terms(
                            now,
                            dice.ints(5, 1, 7).boxed().toList(),
                            new AllocationTerms.Applicants(List.of(), true, new TreeMap<>(Map.of("PhD", 3)))),
                    dice.nextBoolean()));
        }
        if (kind < 75 && !running.isEmpty()) {
            return in(any(running), book, now);
        }
        return kind < 92 ? ofLoan(book, now) : reminder(book, now, kind).orElseGet(() -> other(now));
    }

    /**
     * Returns a reminder for an overdue loan. Randomly chosen loans are seldom overdue, so most accepted reminders come
     * from this method.
     */
    private static Optional<Drawn> reminder(LoanBook book, Instant now, int kind) {
        return book.loans().stream()
                .filter(loan -> kind >= 95 && loan.key().isToBring() && loan.isOver(now))
                .findFirst()
                .map(loan -> staff(new Remind(loan.number())));
    }

    private Drawn in(Allocation allocation, LoanBook book, Instant now) {
        int number = allocation.number();
        UserId user = student();
        Actor student = Library.student(user.value());
        int kind = dice.nextInt(40);
        if (kind < 4) {
            return kind < 3 ? by(student, new Withdraw(number)) : staff(byStaff(allocation, book));
        }
        if (allocation.takesApplications(now)) {
            Ticket ticket = RandomTickets.of(dice, allocation.terms().places());
            return by(student, new Apply(number, ticket.code(), ticket.wishes(), ticket.anyOther()));
        }
        if (!allocation.isDrawn()) {
            boolean substitute = allocation.terms().isSubstituted(now);
            String pasted = substitute ? "1 2 3 4 " + dice.nextInt(2) : (dice.nextBoolean() ? "ab" : "cd").repeat(32);
            return by(dice.nextBoolean() ? Term.DANA : Term.ELI, new EnterNumber(number, pasted, substitute));
        }
        return by(student, new Accept(number, user, 0, dice.nextInt(5) == 0));
    }

    private SeatCommand byStaff(Allocation allocation, LoanBook book) {
        List<Application> all = book.applications(allocation.number()).all().toList();
        int kind = dice.nextInt(12);
        if (kind == 0) {
            return new CancelAllocation(allocation.number());
        }
        return kind < 4 && !all.isEmpty()
                ? new RemoveTicket(allocation.number(), any(all).ticket().code())
                : new TakeOut(allocation.number(), any(allocation.terms().places()), dice.nextBoolean());
    }

    private Drawn ofLoan(LoanBook book, Instant now) {
        int kind = dice.nextInt(14);
        if (kind >= 12) {
            return staff(new ImportLoans(Stream.generate(() -> imported(book, now))
                    .limit(dice.nextInt(1, 3))
                    .toList()));
        }
        if (kind == 0 || book.loans().isEmpty() && kind < 2) {
            return staff(new Lend(dice.nextInt(1, 8), student(), days(now), 30, dice.nextBoolean()));
        }
        int loan = loan(book, now);
        Actor holder = Library.student(
                book.loan(loan).map(found -> found.user().value()).orElse(1));
        return switch (kind) {
            case 1, 2, 3 -> staff(new HandOver(loan, "K", dice.nextInt(4) == 0));
            case 4, 5 -> staff(new TakeBack(loan, dice.nextInt(3) == 0));
            case 6 -> staff(new Remind(loan));
            case 7 -> staff(new ExtendLoan(loan, Optional.empty()));
            case 8 ->
                by(
                        holder,
                        new ExtendLoan(
                                loan,
                                Optional.of(Term.days(now, 0, dice.nextInt(60)).last())));
            case 9 -> staff(new EndLoan(loan, dice.nextBoolean()));
            case 10 -> staff(book.loan(loan).map(LendingGenerator::renewal).orElse(new Remind(loan)));
            default -> by(holder, new EndLoan(loan, false));
        };
    }

    /** Adds or corrects a loan at a known or new place, and may remove the place's other loans. */
    private ImportLoans.Item imported(LoanBook book, Instant now) {
        LoanPlace place = book.place(dice.nextInt(9))
                .orElse(new LoanPlace(0, "Main", "Attic", "C2", LoanPlace.Kind.CARREL, Optional.empty(), false));
        List<Loan> chosen = new ArrayList<>();
        for (Loan loan : book.loansAt(place.number()).toList()) {
            if (dice.nextBoolean()) {
                chosen.add(loan);
            }
        }
        Optional<Loan> corrected =
                !chosen.isEmpty() && dice.nextBoolean() ? Optional.of(chosen.getFirst()) : Optional.empty();
        var user = corrected.map(Loan::user).orElseGet(this::student);
        var days = dice.nextInt(5) == 0 ? Term.days(now, -9, -2) : days(now);
        var key = new ImportLoans.Key("", dice.nextInt(4) == 0);
        var row = new ImportLoans.Row(
                corrected.map(Loan::number).orElse(0),
                user,
                days,
                30,
                dice.nextBoolean() ? Optional.of(key) : Optional.empty());
        return new ImportLoans.Item(
                place.withOutOfOrder(dice.nextInt(8) == 0),
                List.of(row),
                chosen.stream()
                        .map(Loan::number)
                        .filter(number -> number != row.loan())
                        .toList());
    }

    /** Lends the place to the same user for the following month. */
    private static LoanCommand renewal(Loan loan) {
        LocalDate last = loan.term().days().last();
        return new Lend(loan.place(), loan.user(), new RuleTerms.Days(last.plusDays(1), last.plusDays(30)), 30, false);
    }

    /**
     * Returns a random loan period. Half are short and start now, so they are extended or overdue within a few steps.
     */
    private RuleTerms.Days days(Instant now) {
        if (dice.nextBoolean()) {
            return Term.days(now, 0, dice.nextInt(3));
        }
        int first = dice.nextInt(-2, 200);
        return Term.days(now, first, first + dice.nextInt(40));
    }

    /** Returns either a random loan number, or the number of a loan that is running or whose key is still out. */
    private int loan(LoanBook book, Instant now) {
        List<Loan> current = book.loans().stream()
                .filter(loan -> loan.term().slot().contains(now) || loan.key().isOut())
                .toList();
        return current.isEmpty() || dice.nextBoolean()
                ? dice.nextInt(LoanBook.nextNumber(book.loans()))
                : any(current).number();
    }

    private Drawn other(Instant now) {
        Instant start = now.plus(Duration.ofDays(dice.nextInt(200)));
        var seat = new SeatId(dice.nextInt(1, 3));
        return staff(
                switch (dice.nextInt(24)) {
                    case 0 -> new SeatCommand.EraseUser(student());
                    case 1 -> new AccountCommand.ReviewAccounts(List.of(student(), student(), student()));
                    case 2, 14 -> new AddLoanPlaces("Main", "Attic", LoanPlace.Kind.CARREL, List.of("C1"), List.of());
                    case 3, 15 -> new RemoveLoanPlace(7);
                    case 4, 5 ->
                        new SeatCommand.ChangeUser(
                                student(),
                                UserChange.described(Optional.empty(), Optional.empty(), Optional.of("PhD")));
                    case 12, 13 ->
                        new SeatCommand.ChangeSeat(
                                seat,
                                dice.nextInt(3) == 0
                                        ? SeatChanges.closed(new Slot(now, now.plus(Duration.ofDays(90))), "Paint")
                                        : Library.closed(dice.nextBoolean()),
                                SeatCommand.WhenReserved.CANCEL);
                    case 6, 7 ->
                        new SeatCommand.JoinWaitlist(
                                student(),
                                Optional.of(seat),
                                "",
                                Optional.of(start),
                                Optional.of(start.plusSeconds(3_600)));
                    case 8, 9, 10, 11 ->
                        new SeatCommand.Reserve(student(), seat, new Slot(start, start.plusSeconds(3_600)));
                    default -> new SetOutOfOrder(dice.nextInt(1, 7), dice.nextInt(4) == 0);
                });
    }

    private UserId student() {
        return new UserId(dice.nextInt(1, Term.STUDENTS + 1));
    }

    private <T> T any(List<T> all) {
        return all.get(dice.nextInt(all.size()));
    }

    private static Drawn staff(SeatCommand command) {
        return by(Term.DANA.because("A reason"), command);
    }

    private static Drawn by(Actor actor, SeatCommand command) {
        return new Drawn(Duration.ZERO, actor, command);
    }
}
