package dlsms.integration.auth;

import java.util.ArrayList;
import java.util.List;

/** Checks the settings of one way to sign in, as far as that is possible without a person. */
public interface SignInCheck {

    /** The way and its service, such as {@code OpenID Connect at https://login.example.org}. */
    String subject();

    /** Runs the check, which waits for the service. */
    Findings run();

    /**
     * The result of a check. Texts are sentences for administrators.
     *
     * @param problems with which people can't sign in, and what to do
     * @param notes what works, and what only a person can check
     */
    record Findings(List<String> problems, List<String> notes) {

        public Findings() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }
}
