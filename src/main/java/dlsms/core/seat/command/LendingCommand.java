package dlsms.core.seat.command;

/** A command about places that are lent for months. */
public sealed interface LendingCommand extends SeatCommand.SinceTwo permits LoanCommand, AllocationCommand {}
