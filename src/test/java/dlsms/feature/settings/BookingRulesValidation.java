package dlsms.feature.settings;

import dlsms.core.model.command.LibraryCommand;

/** Exposes the validation of booking rules to tests in other packages. */
public final class BookingRulesValidation {

    private BookingRulesValidation() {}

    public static LibraryCommand.SetBookingRules of(LibraryCommand.SetBookingRules typed) {
        return BookingSettings.validate(typed);
    }
}
