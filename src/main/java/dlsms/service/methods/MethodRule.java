package dlsms.service.methods;

import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import java.util.Optional;

/**
 * The properties of an API method that apply to all its calls, over both gRPC and HTTP. They come from the method's
 * {@code rule} option in proto/, where the constants are documented.
 *
 * @param permission the permission needed to call the method, if {@code callers} is {@link Callers#PERMITTED}. For
 *     other methods, the permission needed to access another user's records
 * @param isOriginal whether the original system has the method, whose clients call it without a token
 */
public record MethodRule(
        Effect effect, Callers callers, Optional<Permission> permission, Time time, boolean isOriginal) {

    /** Creates the rule of a method that concerns only the caller's own records. */
    public MethodRule(Effect effect, Callers callers, Time time) {
        this(effect, callers, Optional.empty(), time, false);
    }

    /** Returns the caller's rights if they include this method's permission, and otherwise no rights. */
    public Rights applicableRights(Rights rights) {
        return rights.has(permission.orElse(Permission.FULL)) ? rights : Rights.NONE;
    }

    /** The effect of a method, which determines when its calls are refused because of overload. */
    public enum Effect {
        READS,
        WRITES,
        OPERATES,
        ANSWERS
    }

    /** The callers that may use a method. */
    public enum Callers {
        ANYBODY,
        SIGNED_IN,
        SIGNED_IN_BEFORE,
        PERMITTED
    }

    /** How long a call may take. */
    public enum Time {
        USUAL,
        HOUR,
        ENDLESS,
        UPLOAD
    }
}
