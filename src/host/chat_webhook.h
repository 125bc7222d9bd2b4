/* Sends a text to a group chat of the bank, through the webhook of the group's bot. */
#pragma once
#include "host/mail_and_chat_curl_connection.h"

/* The longest message in bytes, which is the limit of the chat service WeCom (企业微信). */
enum { CHAT_TEXT_MAX = 2048 };

enum chat_service { CHAT_WECOM, CHAT_DINGTALK, CHAT_FEISHU };

struct chat_webhook {
    struct notification_connection connection;
    enum chat_service              kind;
    const char *secret; /* The signing secret for DingTalk and Feishu. "" means unsigned. */
};

/* Posts `text` to the group chat. GZ_LIMIT: the service is busy, and a retry may succeed.
 * GZ_DENIED: the service rejected the text for another reason, which WeCom, DingTalk and Feishu all
 * report in the body of an HTTP 200. GZ_BUSY: the transfer was aborted. GZ_IO: the transfer failed,
 * and *why gives the cause and remedy. */
enum gz_err chat_send(const struct chat_webhook *h, struct bytes text, struct buf *why);
