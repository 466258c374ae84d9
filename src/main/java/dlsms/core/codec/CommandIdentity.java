package dlsms.core.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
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
        // Most commands need no re-encoding: it is enough to strip the leading request id and actor fields.
        return variesBetweenAttempts(request.command()) || !request.inputHash().isEmpty()
                ? of(request.command())
                : Arrays.copyOfRange(encoded, bodyOffset(encoded), encoded.length);
    }

    /** Returns whether the node adds something to the command that may differ between retries. */
    private static boolean variesBetweenAttempts(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.Register _, LibraryCommand.SetPassword _, LibraryCommand.InitializeCluster _ -> true;
            case PresenceCommand.Arrive _, PresenceCommand.PassGate _ -> true;
            case LibraryCommand.SetTimeBack _ -> true; // each attempt carries the current time
            case AllocationCommand.Apply _ -> true; // each attempt has a new random code
            case LibraryCommand.Reserve reserve -> reserve.late();
            // A phone may change its network, and so its proof of presence, between retries.
            case LibraryCommand.CheckIn checkIn -> checkIn.proof().isPresent();
            case LibraryCommand.SitDown sitDown -> sitDown.proof().isPresent();
            case LibraryCommand.ReportProblem report -> report.proof().isPresent();
            case LibraryCommand.Undo undo -> undo.proof().isPresent();
            case LibraryCommand.Move move -> move.proof().isPresent();
            case PresenceCommand.ReportEmpty report -> report.proof().isPresent();
            case LibraryCommand.ReserveAny _, DrawCommand _, CredentialCommand _, OwnFeatureCommand _ -> false;
            case LibraryCommand.ReserveSeveral _, LibraryCommand.ChangeEnd _, LibraryCommand.StepAway _ -> false;
            case ChangeReservations list ->
                list.changes().stream()
                        .anyMatch(change -> change instanceof ChangeReservations.Step step
                                && variesBetweenAttempts(step.command()));
            case LibraryCommand.End _, LibraryCommand.Cancel _, ImportReservations _, PartyCommand _ -> false;
            case LibraryCommand.JoinWaitlist _, LibraryCommand.LeaveWaitlist _, LibraryCommand.Notify _ -> false;
            case LibraryCommand.AddSeat _, LibraryCommand.ChangeSeat _, LibraryCommand.ImportSeats _ -> false;
            case LibraryCommand.SetTexts _, LibraryCommand.SetPicture _, LibraryCommand.EndSeatReport _ -> false;
            case LibraryCommand.ChangePlace _, LibraryCommand.SetBookingRules _, LibraryCommand.SetOpeningHours _ ->
                false;
            case LibraryCommand.IfUnchanged guarded -> variesBetweenAttempts(guarded.command());
            case LibraryCommand.ChangeUser _, LibraryCommand.LinkPerson _, LibraryCommand.ImportUsers _ -> false;
            case LibraryCommand.SetCode _, LibraryCommand.SignOut _, LibraryCommand.EraseUser _, AccountCommand _ ->
                false;
            case LibraryCommand.Tick _, LibraryCommand.RenewTimeZone _, LibraryCommand.RaiseLevel _ -> false;
            case LibraryCommand.Operation _, LibraryCommand.SetRetention _, LibraryCommand.DropHistory _ -> false;
            case PresenceCommand.FinishRound _, PresenceCommand.ClearSeat _ -> false;
            case PresenceCommand.SeeScreen _, PresenceCommand.SuspendPresence _, PrivacyCommand _ -> false;
            case LibraryCommand.MessageSettingsCommand _,
                    MessagingCommand _,
                    NameRetentionCommand _,
                    LendingCommand _ -> false;
        };
    }

    private static int bodyOffset(byte[] encoded) {
        try {
            var fields = CodedInputStream.newInstance(encoded);
            int offset = 0;
            for (int tag = fields.readTag(); isHeaderField(tag); tag = fields.readTag()) {
                fields.skipField(tag);
                offset = fields.getTotalBytesRead();
            }
            return offset;
        } catch (IOException e) {
            throw new CorruptDataException("a command of " + encoded.length + " bytes can't be decoded", e);
        }
    }

    private static boolean isHeaderField(int tag) {
        int field = WireFormat.getTagFieldNumber(tag);
        return field == Command.REQUEST_ID_FIELD_NUMBER || field == Command.ACTOR_FIELD_NUMBER;
    }

    /** Encodes a command without the parts that may differ between retries. */
    public static byte[] of(LibraryCommand command) {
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
