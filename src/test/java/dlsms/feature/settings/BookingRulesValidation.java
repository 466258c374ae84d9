package dlsms.feature.settings;

import dlsms.core.model.command.LibraryCommand;
import dlsms.service.Result;

/** Exposes the validation of booking rules to tests in other packages. */
public final class BookingRulesValidation {

    private BookingRulesValidation() {}

    public static Result<LibraryCommand.SetBookingRules> of(LibraryCommand.SetBookingRules typed) {
        return BookingSettings.validate(typed);
    }
}
