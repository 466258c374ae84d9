package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Picture;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import java.util.Optional;

/** Changes the pictures of areas and seats. The state machine stores their content. */
final class PictureRules {

    private PictureRules() {}

    static Decision set(RuleContext context, SeatCommand.SetPicture command) {
        if (command.seat().isEmpty()) {
            return command.area().area().isEmpty()
                    ? Decision.of(Refusal.AREA_UNKNOWN.rejected())
                    : context.at(command.area(), area -> set(context, area, command.change()));
        }
        return context.state()
                .seat(command.seat().get())
                .map(seat -> set(context, seat, command.change()))
                .orElseGet(() -> Decision.of(Refusal.SEAT_UNKNOWN.rejected()));
    }

    private static Decision set(RuleContext context, Scope area, Picture.Change change) {
        Picture before = context.state().places().detailsOf(area).picture();
        Picture after = change.of(before);
        return refused(context, before, after)
                .orElseGet(() -> PlaceRules.changed(context, Cause.PICTURE_SET, details -> details.with(after), area));
    }

    private static Decision set(RuleContext context, Seat seat, Picture.Change change) {
        Seat after = seat.with(change.of(seat.details().picture()));
        return refused(context, seat.details().picture(), after.details().picture())
                .orElseGet(() -> Decision.of(
                        new Outcome.Changed(after), SeatEvent.Changed.updated(Cause.PICTURE_SET, seat, after)));
    }

    private static Optional<Decision> refused(RuleContext context, Picture before, Picture after) {
        if (after.descriptions().size() > Picture.DESCRIPTIONS_MAX) {
            return Optional.of(Decision.of(Refusal.limitReached("pictureDescriptionsMax", Picture.DESCRIPTIONS_MAX)));
        }
        long growth = after.file().bytes() - before.file().bytes();
        return context.state().pictures().bytes() + growth > Picture.TOTAL_BYTES_MAX
                ? Optional.of(Decision.of(Refusal.limitReached("picturesBytesMax", Picture.TOTAL_BYTES_MAX)))
                : Optional.empty();
    }
}
