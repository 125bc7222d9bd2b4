package guzheng.client;

import java.io.IOException;
import java.util.Set;

/** The server's refusal. */
public final class RefusalException extends IOException {
  private static final long serialVersionUID = 1;

  /** The HTTP status. */
  public final int status;
  /** The problem's code or the filing's result; empty if the gateway answered. */
  public final String code;
  /** Why a registered key may not call, such as "waiting"; empty otherwise. */
  public final String callerState;
  /** The whole answer, with {@code errors} where it lists any. */
  public final String problem;

  RefusalException(int status, String code, String callerState, String problem) {
    super(status + " " + code + ": " + problem);
    this.status = status;
    this.code = code;
    this.callerState = callerState;
    this.problem = problem;
  }

  boolean isTransient() {
    return Set.of(429, 500, 502, 503, 504).contains(status)
        || Set.of("not_published", "nonce_reused", "busy").contains(code);
  }
}
