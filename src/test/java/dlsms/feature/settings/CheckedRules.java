package dlsms.feature.settings;

import dlsms.core.seat.command.SeatCommand;
import dlsms.service.Result;

/** Gives tests of other packages the check through which rules for booking go before they are proposed. */
public final class CheckedRules {

    private CheckedRules() {}

    public static Result<SeatCommand.SetBookingRules> of(SeatCommand.SetBookingRules typed) {
        return BookingSettings.checked(typed);
    }
}
