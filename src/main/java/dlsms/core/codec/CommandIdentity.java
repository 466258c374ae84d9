package dlsms.core.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.wire.command.Command;
import dlsms.wire.command.Found;
import dlsms.wire.command.SetTimeBack;
import java.io.IOException;
import java.util.Arrays;

/** Decides whether two requests with the same request id carry the same command. Thread-safe. */
public final class CommandIdentity {

    private CommandIdentity() {}

    /**
     * Returns the command's bytes without the parts that may differ between retries, such as salts and keys.
     *
     * @param encoded the whole request as it is stored in the log
     */
    public static byte[] of(byte[] encoded, Request request) {
        // Most commands need no re-encoding: their bytes are all that follows the request id and the actor.
        return variesBetweenAttempts(request.command()) || !request.inputHash().isEmpty()
                ? withoutVaryingParts(request.command())
                : Arrays.copyOfRange(encoded, bodyOffset(encoded), encoded.length);
    }

    /** Returns whether the node adds something to the command that may differ between retries. */
    private static boolean variesBetweenAttempts(SeatCommand command) {
        return switch (command) {
            case SeatCommand.Register _, SeatCommand.SetPassword _, SeatCommand.InitializeCluster _ -> true;
            case PresenceCommand.Arrive _, PresenceCommand.PassGate _ -> true;
            case SeatCommand.SetTimeBack _ -> true; // each attempt carries the current time
            case AllocationCommand.Apply _ -> true; // each attempt has a new random code
            case SeatCommand.Reserve reserve -> reserve.late(); // only set from level 2 on
            // A phone may change its network, and so its proof of presence, between retries.
            case SeatCommand.CheckIn checkIn -> checkIn.proof().isPresent();
            case SeatCommand.SitDown sitDown -> sitDown.proof().isPresent();
            case SeatCommand.ReportProblem report -> report.proof().isPresent();
            case SeatCommand.Undo undo -> undo.proof().isPresent();
            case SeatCommand.Move move -> move.proof().isPresent();
            case PresenceCommand.ReportEmpty report -> report.proof().isPresent();
            case SeatCommand.ReserveAny _, DrawCommand _, CredentialCommand _ -> false;
            case SeatCommand.ReserveSeveral _, SeatCommand.ChangeEnd _, SeatCommand.StepAway _ -> false;
            case SeatCommand.End _, SeatCommand.Cancel _, ImportReservations _, PartyCommand _ -> false;
            case SeatCommand.JoinWaitlist _, SeatCommand.LeaveWaitlist _, SeatCommand.Notify _ -> false;
            case SeatCommand.AddSeat _, SeatCommand.ChangeSeat _, SeatCommand.ImportSeats _ -> false;
            case SeatCommand.SetTexts _, SeatCommand.SetPicture _, SeatCommand.EndSeatReport _ -> false;
            case SeatCommand.ChangePlace _, SeatCommand.SetBookingRules _, SeatCommand.SetOpeningHours _ -> false;
            case SeatCommand.ChangeUser _, SeatCommand.LinkPerson _, SeatCommand.ImportUsers _ -> false;
            case SeatCommand.SetCode _, SeatCommand.SignOut _, SeatCommand.EraseUser _, AccountCommand _ -> false;
            case SeatCommand.Tick _, SeatCommand.RenewTimeZone _, SeatCommand.RaiseLevel _ -> false;
            case SeatCommand.Operation _, SeatCommand.SetRetention _, SeatCommand.DropHistory _ -> false;
            case PresenceCommand.SeeScreen _, PresenceCommand.SuspendPresence _, PrivacyCommand _ -> false;
            case SeatCommand.OwnMessages _, MessagingCommand _, NamesCommand _, LendingCommand _ -> false;
        };
    }

    private static int bodyOffset(byte[] encoded) {
        try {
            var fields = CodedInputStream.newInstance(encoded);
            int from = 0;
            for (int tag = fields.readTag(); isBeforeCommand(tag); tag = fields.readTag()) {
                fields.skipField(tag);
                from = fields.getTotalBytesRead();
            }
            return from;
        } catch (IOException e) {
            throw new CorruptDataException("a command of " + encoded.length + " bytes can't be decoded", e);
        }
    }

    private static boolean isBeforeCommand(int tag) {
        int field = WireFormat.getTagFieldNumber(tag);
        return field == Command.REQUEST_ID_FIELD_NUMBER || field == Command.ACTOR_FIELD_NUMBER;
    }

    private static byte[] withoutVaryingParts(SeatCommand command) {
        var target = Command.newBuilder();
        CommandEncoder.put(target, command);
        if (target.hasRegister()) {
            target.getRegisterBuilder().clearPasswordHash();
        }
        if (target.hasSetPassword()) {
            target.getSetPasswordBuilder().clearPasswordHash().clearProof();
        }
        if (target.hasReserve()) {
            target.getReserveBuilder().clearLate();
        }
        if (target.getLending().hasApply()) {
            target.getLendingBuilder().getApplyBuilder().clearCode();
        }
        PresenceCodec.clearProofs(target);
        if (target.hasFound()) {
            target.clearFound().setFound(Found.getDefaultInstance());
        }
        if (target.hasSetTimeBack()) {
            target.setSetTimeBack(SetTimeBack.getDefaultInstance());
        }
        return target.build().toByteArray();
    }
}
