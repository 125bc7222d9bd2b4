#include "app/people/customer_message_webhook.h"

#include "base/beijing.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/http_signature.h"
#include "host/json_ref.h"
#include "host/json_text.h"

#define MESSAGE_PATH "/customer-messages"
enum { ANSWER_MS = 10 * 1000, ANSWER_MAX = 64 * 1024, ID_BYTES = 16 };

/* The delays between retries, in seconds. The last delay repeats. */
static const int64_t retry_pauses_s[] = {5, 60, 300, 1800};

/* No message to a customer mentions a court or a suit, because other people may see the phone's
 * lock screen. */
static const struct {
    const char *type, *text;
} wordings[] = {
    [MESSAGE_INSTALMENT] = {"instalment.due", "您的还款日快到了，请打开查看。"},
    [MESSAGE_SUIT_SERVED] = {"suit.served", "您有一件重要的事需要办理，请打开查看。"},
    [MESSAGE_DEFENCE_DUE] = {"answer.due", "您有一项重要的答复快到期了，请今天打开查看。"},
    [MESSAGE_HEARING] = {"hearing.soon", "您有一项需要参加的重要安排，请今天打开查看。"},
    [MESSAGE_APPEAL_DUE] = {"appeal.due", "您有一个重要的期限快到了，请今天打开查看。"},
    [MESSAGE_SETTLEMENT_OFFER] = {"settlement.offered", "银行有一个方案等您答复，请打开查看。"},
    [MESSAGE_REQUEST_ANSWERED] = {"request.answered", "您的申请有答复了，请打开查看。"},
    [MESSAGE_COMPLAINT] = {"grievance.changed", "您反映的问题有新的进展，请打开查看。"},
    [MESSAGE_COMPENSATION] = {"compensation.changed", "您的赔付有新的进展，请打开查看。"},
    [MESSAGE_INCIDENT] = {"incident.notice", "银行有一条重要的服务通知，请打开查看。"},
    [MESSAGE_SERVICE_ENDS] = {"service.ending", "您使用的一项服务将有变化，请打开查看。"},
    [MESSAGE_AGREEMENT_CHANGED] = {"agreement.changed", "您签过的协议有新版本，请打开查看。"},
    [MESSAGE_SETTLEMENT_CHANGED] = {"settlement.changed", "您的方案有新的进展，请打开查看。"},
};

/* The message ID is derived from the event that caused the message, so it stays the same after a
 * restore from a backup. */
static enum gz_err build_webhook_message_body(const struct customer_message *m,
                                              char id[2 * ID_BYTES + 1], struct buf *body)
{
    DEFER(buf_fini) struct buf occasion = {0};
    char                       customer[2 * PERSON_HASH_SIZE + 1], at[TIME_TEXT_SIZE];
    text_to_hex(BYTES_OF(m->person_hash), customer);
    TRY(buf_add_all(&occasion, customer, wordings[m->kind].type, m->dedup_key));
    const struct hash digest = hash_of(SUITE_GM, buf_bytes(&occasion));
    text_to_hex((struct bytes){digest.b, ID_BYTES}, id);
    DEFER(json_unref) json_t *json =
        json_pack("{s:s, s:s, s:{s:s, s:s, s:s}}", "type", wordings[m->kind].type, "timestamp",
                  time_encode((struct time){m->created_s, 0}, BEIJING_MINUTES, at), "data",
                  "customer", customer, "text", wordings[m->kind].text, "link", m->link);
    return json == NULL ? GZ_MEMORY : json_add_text(json, body);
}

static enum gz_err post_message(const struct customer_message_webhook *w,
                                const struct customer_message *m, struct time now,
                                struct http_answer *answer)
{
    DEFER(buf_fini) struct buf body = {0}, headers = {0}, url = {0};
    char                       id[2 * ID_BYTES + 1];
    TRY(build_webhook_message_body(m, id, &body));
    const struct http_to_sign sign = {"POST", w->signed_base_url, MESSAGE_PATH, "application/json",
                                      id,     buf_bytes(&body),   now.s,        NULL};
    TRY(http_signature_make(w->signer, &sign, &headers));
    TRY(buf_add_all(&url, w->url, MESSAGE_PATH));
    TRY(buf_add_byte(&url, 0));
    const struct http_client_request request = {.method = "POST",
                                                .url = (const char *)url.p,
                                                .headers = buf_bytes(&headers),
                                                .body = buf_bytes(&body),
                                                .timeout_ms = ANSWER_MS,
                                                .body_max = ANSWER_MAX};
    TRY(http_client_send(w->http, &request, answer));
    return answer->status / 100 == 2 ? GZ_OK : GZ_DENIED;
}

static enum gz_err record_send_attempt(struct db *db, int64_t id, int64_t retry_at_s)
{
    DB_BEGIN(db);
    TRY(customer_message_record_attempt(db, id, retry_at_s));
    return db_commit(db);
}

static enum gz_err postpone_message(struct db *db, const struct customer_message *m,
                                    struct time now)
{
    const int64_t last = COUNT_OF(retry_pauses_s) - 1;
    return record_send_attempt(db, m->id,
                               now.s + retry_pauses_s[m->tries < last ? m->tries : last]);
}

static enum gz_err drop_queued_message(struct db *db, int64_t id)
{
    DB_BEGIN(db);
    TRY(customer_message_remove(db, id));
    return db_commit(db);
}

enum gz_err customer_webhook_send_next_message(const struct customer_message_webhook *w,
                                               struct db *db, struct message_relevance_check check,
                                               struct time now)
{

    bool                                       is_due = false;
    DEFER(http_answer_fini) struct http_answer answer = {0};
    struct customer_message                    m;
    TRY(customer_message_next_due(db, now, &m));
    if (now.s >= m.expires_s || m.kind >= COUNT_OF(wordings))
        return record_send_attempt(db, m.id, 0);
    /* An unreadable loan must not block the messages queued after this one. */
    if (check.is_still_relevant(check.ctx, &m, now, &is_due) != GZ_OK)
        return postpone_message(db, &m, now);
    if (!is_due) return drop_queued_message(db, m.id);
    const enum gz_err e = post_message(w, &m, now, &answer);
    if (e == GZ_OK) {
        alarm_clear(ALARM_MESSAGE_FAILS, "app");
        return record_send_attempt(db, m.id, 0);
    }
    alarm_raise(ALARM_MESSAGE_FAILS, "app", "phone",
                "the app's server (app_url) has not taken a message error=%s status=%d",
                err_name(e), answer.status);
    TRY(postpone_message(db, &m, now));
    return GZ_DENIED;
}
