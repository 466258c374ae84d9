package dlsms.core.rules;

import dlsms.core.lot.RandomTickets;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Actor;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Policy;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand.Accept;
import dlsms.core.model.command.AllocationCommand.Announce;
import dlsms.core.model.command.AllocationCommand.Apply;
import dlsms.core.model.command.AllocationCommand.CancelAllocation;
import dlsms.core.model.command.AllocationCommand.EnterNumber;
import dlsms.core.model.command.AllocationCommand.RemoveTicket;
import dlsms.core.model.command.AllocationCommand.TakeOut;
import dlsms.core.model.command.AllocationCommand.Withdraw;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.LoanCommand.AddLoanPlaces;
import dlsms.core.model.command.LoanCommand.EndLoan;
import dlsms.core.model.command.LoanCommand.ExtendLoan;
import dlsms.core.model.command.LoanCommand.HandOver;
import dlsms.core.model.command.LoanCommand.Lend;
import dlsms.core.model.command.LoanCommand.Remind;
import dlsms.core.model.command.LoanCommand.RemoveLoanPlace;
import dlsms.core.model.command.LoanCommand.SetOutOfOrder;
import dlsms.core.model.command.LoanCommand.TakeBack;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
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

/** Generates random loan and allocation commands for a {@link LendingFixture}. */
public final class LendingGenerator implements CommandGenerator {

    /** A policy under which a tick processes only two records, so other commands can run in the middle of a step. */
    public static final Policy POLICY = Limits.duePerTick(2);

    private final Random random;
    private final List<LibraryCommand> setup = new ArrayList<>(LendingFixture.setup());

    public LendingGenerator(Random dice) {
        this.random = dice;
        setup.add(LendingFixture.joinsGroup(dice.nextInt(1, 3), "PhD"));
        setup.add(new NameRetentionCommand.KeepNames(dice.nextInt(3) * 20));
    }

    @Override
    public List<LibraryCommand> setup() {
        return List.copyOf(setup);
    }

    @Override
    public GeneratedCommand next(LibraryState state, Instant now) {
        LoanBook book = state.loans();
        List<Allocation> running =
                book.unarchivedAllocations().filter(each -> each.isRunning(now)).toList();
        int kind = random.nextInt(100);
        if (kind < 25) {
            long hours = kind > 0 ? random.nextInt(12) : 24L * random.nextInt(random.nextInt(4) == 0 ? 600 : 40);
            return new GeneratedCommand(Duration.ofHours(hours), Actor.SYSTEM, new LibraryCommand.Tick());
        }
        if (running.isEmpty() && kind < 35 || kind == 25) {
            return staff(new Announce(
                    LendingFixture.terms(
                            now,
                            random.ints(5, 1, 7).boxed().toList(),
                            new AllocationTerms.Applicants(List.of(), true, new TreeMap<>(Map.of("PhD", 3)))),
                    random.nextBoolean()));
        }
        if (kind == 26) {
            return staff(LendingFixture.setsUtcOffset(random.nextInt(-11, 14)));
        }
        if (kind < 75 && !running.isEmpty()) {
            return allocationCommand(pick(running), book, now);
        }
        return kind < 92 ? loanCommand(book, now) : reminder(book, now, kind).orElseGet(() -> otherCommand(now));
    }

    /**
     * Returns a reminder for an overdue loan. Randomly chosen loans are seldom overdue, so most accepted reminders come
     * from this method.
     */
    private static Optional<GeneratedCommand> reminder(LoanBook book, Instant now, int kind) {
        return book.loans().stream()
                .filter(loan -> kind >= 95 && loan.key().mustBeReturned() && loan.isOver(now))
                .findFirst()
                .map(loan -> staff(new Remind(loan.number())));
    }

    private GeneratedCommand allocationCommand(Allocation allocation, LoanBook book, Instant now) {
        int number = allocation.number();
        UserId user = student();
        Actor student = Library.student(user.value());
        int kind = random.nextInt(40);
        if (kind < 4) {
            return kind < 3 ? by(student, new Withdraw(number)) : staff(staffCommand(allocation, book));
        }
        if (allocation.acceptsApplications(now)) {
            Ticket ticket = RandomTickets.of(random, allocation.terms().places());
            return by(student, new Apply(number, ticket.code(), ticket.wishes(), ticket.anyOther()));
        }
        if (!allocation.isDrawn()) {
            boolean substitute = allocation.terms().usesFallbackNumber(now);
            String pasted =
                    substitute ? "1 2 3 4 " + random.nextInt(2) : (random.nextBoolean() ? "ab" : "cd").repeat(32);
            return by(
                    random.nextBoolean() ? LendingFixture.DANA : LendingFixture.ELI,
                    new EnterNumber(number, pasted, substitute));
        }
        return by(student, new Accept(number, user, 0, random.nextInt(5) == 0));
    }

    private LibraryCommand staffCommand(Allocation allocation, LoanBook book) {
        List<Application> all = book.applications(allocation.number()).all().toList();
        int kind = random.nextInt(12);
        if (kind == 0) {
            return new CancelAllocation(allocation.number());
        }
        return kind < 4 && !all.isEmpty()
                ? new RemoveTicket(allocation.number(), pick(all).ticket().code())
                : new TakeOut(allocation.number(), pick(allocation.terms().places()), random.nextBoolean());
    }

    private GeneratedCommand loanCommand(LoanBook book, Instant now) {
        int kind = random.nextInt(16);
        if (kind >= 14) {
            return seatUse(book, now);
        }
        if (kind >= 12) {
            return staff(new ImportLoans(Stream.generate(() -> importItem(book, now))
                    .limit(random.nextInt(1, 3))
                    .toList()));
        }
        if (kind == 0 || book.loans().isEmpty() && kind < 2) {
            return staff(new Lend(random.nextInt(1, 8), student(), days(now), 30, random.nextBoolean()));
        }
        int loan = loan(book, now);
        Actor holder = Library.student(
                book.loan(loan).map(found -> found.user().value()).orElse(1));
        return switch (kind) {
            case 1, 2, 3 -> staff(new HandOver(loan, "K" + loan % 10, random.nextInt(4) == 0));
            case 4, 5 -> staff(new TakeBack(loan, random.nextInt(3) == 0));
            case 6 -> staff(new Remind(loan));
            case 7 -> staff(new ExtendLoan(loan, Optional.empty()));
            case 8 ->
                by(
                        holder,
                        new ExtendLoan(
                                loan,
                                Optional.of(LendingFixture.days(now, 0, random.nextInt(60))
                                        .last())));
            case 9 -> staff(new EndLoan(loan, random.nextBoolean()));
            case 10 -> staff(book.loan(loan).map(LendingGenerator::renewal).orElse(new Remind(loan)));
            default -> by(holder, new EndLoan(loan, false));
        };
    }

    /** Prefers the running loans of seats, because all other loans are refused. Lends a seat if there is none. */
    private GeneratedCommand seatUse(LoanBook book, Instant now) {
        List<Loan> running = book.loans().stream()
                .filter(loan -> loan.heldPeriod()
                                .filter(held -> held.contains(now))
                                .isPresent()
                        && book.place(loan.place()).flatMap(LoanPlace::seat).isPresent())
                .toList();
        if (running.isEmpty()) {
            return staff(new Lend(
                    LendingFixture.SEAT_PLACE + random.nextInt(2),
                    student(),
                    LendingFixture.days(now, 0, 20),
                    30,
                    true));
        }
        Loan loan = pick(running);
        int number = random.nextInt(5) == 0 ? loan(book, now) : loan.number();
        return switch (random.nextInt(8)) {
            case 0 -> staff(new LibraryCommand.EraseUser(loan.user()));
            case 1, 2, 3 -> by(Library.student(loan.user().value()), new LoanCommand.ReportOccupied(number));
            default -> by(Library.student(loan.user().value()), new LoanCommand.RecordUse(number));
        };
    }

    /** Adds or corrects a loan at a known or new place, and may remove the place's other loans. */
    private ImportLoans.Item importItem(LoanBook book, Instant now) {
        LoanPlace place = book.place(random.nextInt(9))
                .orElse(new LoanPlace(0, "Main", "Attic", "C2", LoanPlace.Kind.CARREL, Optional.empty(), false));
        List<Loan> chosen = new ArrayList<>();
        for (Loan loan : book.loansAt(place.number()).toList()) {
            if (random.nextBoolean()) {
                chosen.add(loan);
            }
        }
        Optional<Loan> corrected =
                !chosen.isEmpty() && random.nextBoolean() ? Optional.of(chosen.getFirst()) : Optional.empty();
        var user = corrected.map(Loan::user).orElseGet(this::student);
        var days = random.nextInt(5) == 0 ? LendingFixture.days(now, -9, -2) : days(now);
        var key = new ImportLoans.Key("", random.nextInt(4) == 0);
        var row = new ImportLoans.Row(
                corrected.map(Loan::number).orElse(0),
                user,
                days,
                30,
                random.nextBoolean() ? Optional.of(key) : Optional.empty(),
                user.value() % 4 == 0);
        return new ImportLoans.Item(
                place.withOutOfOrder(random.nextInt(8) == 0),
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
        if (random.nextBoolean()) {
            return LendingFixture.days(now, 0, random.nextInt(3));
        }
        int first = random.nextInt(-2, 200);
        return LendingFixture.days(now, first, first + random.nextInt(40));
    }

    /** Returns either a random loan number, or the number of a loan that is running or whose key is still out. */
    private int loan(LoanBook book, Instant now) {
        List<Loan> current = book.loans().stream()
                .filter(loan -> loan.term().slot().contains(now) || loan.key().isOut())
                .toList();
        return current.isEmpty() || random.nextBoolean()
                ? random.nextInt(LoanBook.nextNumber(book.loans()))
                : pick(current).number();
    }

    private GeneratedCommand otherCommand(Instant now) {
        Instant start = now.plus(Duration.ofDays(random.nextInt(200)));
        var seat = new SeatId(random.nextInt(1, 3));
        return staff(
                switch (random.nextInt(24)) {
                    case 0 -> new LibraryCommand.EraseUser(student());
                    case 1 -> new AccountCommand.ReviewAccounts(List.of(student(), student(), student()));
                    case 2, 14 -> new AddLoanPlaces("Main", "Attic", LoanPlace.Kind.CARREL, List.of("C1"), List.of());
                    case 3, 15 -> new RemoveLoanPlace(7);
                    case 4, 5 ->
                        new LibraryCommand.ChangeUser(
                                student(),
                                UserChange.ofBasicFields(Optional.empty(), Optional.empty(), Optional.of("PhD")));
                    case 12, 13 ->
                        new LibraryCommand.ChangeSeat(
                                seat,
                                random.nextInt(3) == 0
                                        ? SeatChanges.closed(new Slot(now, now.plus(Duration.ofDays(90))), "Paint")
                                        : Library.maintenance(random.nextBoolean()),
                                LibraryCommand.WhenReserved.CANCEL);
                    case 6, 7 ->
                        new LibraryCommand.JoinWaitlist(
                                student(),
                                Optional.of(seat),
                                "",
                                Optional.of(start),
                                Optional.of(start.plusSeconds(3_600)));
                    case 8, 9, 10, 11 ->
                        new LibraryCommand.Reserve(student(), seat, new Slot(start, start.plusSeconds(3_600)));
                    default -> new SetOutOfOrder(random.nextInt(1, 7), random.nextInt(4) == 0);
                });
    }

    private UserId student() {
        return new UserId(random.nextInt(1, LendingFixture.STUDENTS + 1));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static GeneratedCommand staff(LibraryCommand command) {
        return by(LendingFixture.DANA.withReason("A reason"), command);
    }

    private static GeneratedCommand by(Actor actor, LibraryCommand command) {
        return new GeneratedCommand(Duration.ZERO, actor, command);
    }
}
