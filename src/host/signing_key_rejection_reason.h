/* The reasons why an API client's registered signing key may be refused. The 401 response
 * (key_unknown) reveals the reason in `caller_state` only if the request was correctly signed. */
#pragma once

/* Each row is X(constant, the value of `caller_state` in the 401 response, the response's Chinese
 * title, its Chinese advice). */
#define HTTP_BLOCK_TABLE(X)                                                                        \
    X(HTTP_BLOCK_WAITING, "waiting", "接入申请待批准", "签名无误。请联系银行的运维岗或负责人审批") \
    X(HTTP_BLOCK_REJECTED, "rejected", "接入申请已退回",                                           \
      "签名无误。请联系银行的安全管理员变更后重新提交")                                            \
    X(HTTP_BLOCK_NOT_LIVE, "not_live", "接入方尚未批准上线",                                       \
      "签名无误。联调期间请调用联调环境；通过安全评估后，请银行批准上线")                          \
    X(HTTP_BLOCK_STOPPED, "stopped", "接入方已暂停", "签名无误。请联系银行的安全管理员查明原因")   \
    X(HTTP_BLOCK_ENDED, "ended", "接入方已终止", "签名无误。如需再次接入，请用新的名称申请")       \
    X(HTTP_BLOCK_KEY_WAITING, "key_waiting", "新密钥待批准",                                       \
      "签名无误。银行批准之前，请继续使用原密钥")                                                  \
    X(HTTP_BLOCK_KEY_EARLY, "key_not_yet_valid", "密钥尚未生效",                                   \
      "签名无误。请在生效日（北京时间）起使用，或联系登记方调整有效期")                            \
    X(HTTP_BLOCK_KEY_EXPIRED, "key_expired", "密钥已过期",                                         \
      "签名无误。请联系登记方续期，或登记新密钥")

enum signing_key_rejection_reason {
    HTTP_BLOCK_NONE,
#define HTTP_BLOCK_ENUM(name, code, title, detail) name,
    HTTP_BLOCK_TABLE(HTTP_BLOCK_ENUM)
#undef HTTP_BLOCK_ENUM
};
