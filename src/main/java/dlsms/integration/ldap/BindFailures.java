package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyErrorType;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyResponseControl;
import dlsms.integration.auth.AccountProblem;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines why a directory refused a bind. Active Directory gives the reason as a number in the message, 389
 * Directory Server and FreeIPA use result codes and messages, and OpenLDAP uses the control from
 * draft-behera-ldap-password-policy.
 */
final class BindFailures {

    /** Matches the Windows error code in a message such as {@code AcceptSecurityContext error, data 775, v3839}. */
    private static final Pattern WINDOWS_ERROR_CODE = Pattern.compile("\\bdata ([0-9a-f]{3,8})\\b");

    private static final Pattern EXPIRED_PASSWORD = Pattern.compile("password (has |is )?expired|new password");
    private static final Pattern DISABLED_ACCOUNT = Pattern.compile("inactiv|expired|disabled");

    private BindFailures() {}

    /** @param result the result of a failed bind */
    static DirectoryResult classify(LDAPResult result) {
        String text =
                Optional.ofNullable(result.getDiagnosticMessage()).orElse("").toLowerCase(Locale.ROOT);
        String message = result.getResultCode() + ": " + text.strip();
        Optional<AccountProblem> problem = switch (result.getResultCode().intValue()) {
            case ResultCode.INVALID_CREDENTIALS_INT_VALUE ->
                fromWindowsCode(text).or(() -> fromPolicyControl(result));
            case ResultCode.CONSTRAINT_VIOLATION_INT_VALUE -> Optional.of(fromMessage(text, AccountProblem.LOCKED));
            case ResultCode.UNWILLING_TO_PERFORM_INT_VALUE -> Optional.of(fromMessage(text, AccountProblem.CLOSED));
            default -> Optional.empty();
        };
        return problem.<DirectoryResult>map(each -> new DirectoryResult.AccountUnusable(each, message))
                .orElseGet(() -> isWrongCredentials(result.getResultCode())
                        ? new DirectoryResult.InvalidCredentials()
                        : new DirectoryResult.Unavailable(message));
    }

    /**
     * Returns the error in the password policy control, if any. Even a successful bind may report an error, because a
     * directory accepts an expired password so that it can be changed.
     */
    static Optional<AccountProblem> fromPolicyControl(LDAPResult result) {
        PasswordPolicyErrorType error;
        try {
            var policy = PasswordPolicyResponseControl.get(result);
            error = policy == null ? null : policy.getErrorType();
        } catch (LDAPException e) {
            return Optional.empty(); // ignore a malformed control
        }
        return switch (error) {
            case ACCOUNT_LOCKED -> Optional.of(AccountProblem.LOCKED);
            case PASSWORD_EXPIRED, CHANGE_AFTER_RESET -> Optional.of(AccountProblem.PASSWORD_EXPIRED);
            case null, default -> Optional.empty();
        };
    }

    private static Optional<AccountProblem> fromWindowsCode(String text) {
        Matcher errorCode = WINDOWS_ERROR_CODE.matcher(text);
        return switch (errorCode.find() ? errorCode.group(1) : "") {
            case "775" -> Optional.of(AccountProblem.LOCKED);
            case "530", "531", "533", "701" -> Optional.of(AccountProblem.CLOSED);
            case "532", "773" -> Optional.of(AccountProblem.PASSWORD_EXPIRED);
            default ->
                EXPIRED_PASSWORD.matcher(text).find() ? Optional.of(AccountProblem.PASSWORD_EXPIRED) : Optional.empty();
        };
    }

    /** @param fallback the problem to return if the message is not recognized */
    private static AccountProblem fromMessage(String text, AccountProblem fallback) {
        if (EXPIRED_PASSWORD.matcher(text).find()) {
            return AccountProblem.PASSWORD_EXPIRED;
        }
        if (text.contains("lock") || text.contains("too many")) {
            return AccountProblem.LOCKED;
        }
        return DISABLED_ACCOUNT.matcher(text).find() ? AccountProblem.CLOSED : fallback;
    }

    /**
     * Returns whether the code means wrong credentials. For an unknown name or an entry without a password, some
     * directories return a code other than "invalid credentials".
     */
    private static boolean isWrongCredentials(ResultCode code) {
        return code == ResultCode.INVALID_CREDENTIALS
                || code == ResultCode.NO_SUCH_OBJECT
                || code == ResultCode.INVALID_DN_SYNTAX
                || code == ResultCode.INAPPROPRIATE_AUTHENTICATION;
    }
}
