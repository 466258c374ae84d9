package dlsms.core.model.command;

/** A command about long-term loans or their allocation. */
public sealed interface LendingCommand extends LibraryCommand.FeatureCommand permits LoanCommand, AllocationCommand {}
