package dlsms.core.seat.command;

/** A command about long-term loans or their allocation. */
public sealed interface LendingCommand extends SeatCommand.OfFeature permits LoanCommand, AllocationCommand {}
