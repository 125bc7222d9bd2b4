#include "api/request_limits.h"

#include <stdlib.h>

#include "base/beijing.h"
#include "host/client_ip_network.h"
#include "host/host.h"
#include "host/http_public.h"
#include "store/people/quota_usage.h"

enum { MINUTE_S = 60, DAY_S = 86400, MB_SHIFT = 20, FILE_MB = 20, ARCHIVE_MB = 36 };

const char *request_limits_offline_alternative(enum route_listener listener)
{
    /* LAW 民事诉讼法#85: a document that is mailed before the deadline is in time, so a
     * rate-limited defendant is advised to use the post. */
    if (listener == AT_PARTY_PAGES)
        return "有期限的材料，请在期限届满前把纸质件交到法院窗口，或者邮寄给法院（以寄出日为准）。"
               "有疑问请拨打 12368。";
    if (listener == AT_CUSTOMER_PAGES) return "也可以拨打客服电话，或者到贷款的支行办理。";
    return "也可以到法院或银行的窗口查询。";
}

static const char *offline_alternative_when_over_limit(const struct request_limit_check *b)
{
    const bool is_for_staff = b->kind == BUDGET_STAFF_UPLOAD || b->kind == BUDGET_INVITATION;
    return is_for_staff ? "" : request_limits_offline_alternative(b->listener);
}

/* Refuses a request that exceeds its rate limit: writes HTTP 429 and returns GZ_DENIED. The pages
 * retry automatically if `code` is "at_once" (too many concurrent requests). */
static enum gz_err refuse_over_limit(const struct request_limit_check *b, const char *code,
                                     int64_t wait_s, struct buf *why)
{
    TRY(buf_add_str(why, offline_alternative_when_over_limit(b)));
    b->call->reply->retry_after_s = (unsigned)wait_s;
    TRY(page_write_problem(b->call->reply, 429, code, buf_bytes(why), NULL));
    return GZ_DENIED;
}

/* A download's size is known only once it is built, so the usual maximum is reserved first. */
static int64_t memory_to_reserve(const struct request_limit_check *b)
{
    if (b->kind == BUDGET_ARCHIVE) return (int64_t)ARCHIVE_MB << MB_SHIFT;
    return b->kind == BUDGET_FILE ? (int64_t)FILE_MB << MB_SHIFT : b->upload_bytes;
}

static enum gz_err check_rate_and_concurrency(struct request_limit_check *b)
{
    const struct budget       *limits = budget_of(b->kind);
    const struct page_call    *call = b->call;
    DEFER(buf_fini) struct buf why = {0};
    int64_t                    wait_s;
    const uint64_t     network = client_ip_network_id(request_client_ip_address(call->request));
    const struct bytes stranger = {(const uint8_t *)&network, network == 0 ? 0 : sizeof network};
    const struct rate_limit_request r = {
        .kind = b->kind,
        .caller_id = call->who.name[0] != 0 ? bytes_str(call->who.name) : stranger,
        .memory_bytes = limits->held_bytes > 0 ? memory_to_reserve(b) : 0,
        .now_s = call->now.s};
    const enum rate_limit_verdict verdict =
        rate_limiter_admit_request(&r, &b->reservation, &wait_s);
    if (verdict == BUDGET_GRANTED) return GZ_OK;
    if (verdict == BUDGET_TOO_OFTEN) {
        TRY(buf_addf(&why, "%s的次数太多，本次没有办理。请 %lld 分钟后再试。", limits->noun,
                     (long long)(wait_s + MINUTE_S - 1) / MINUTE_S));
        return refuse_over_limit(b, "too_many", wait_s, &why);
    }
    TRY(buf_add_all(&why, "同时", limits->noun,
                    verdict == BUDGET_TOO_MANY_CONCURRENT ? "的请求" : "的人",
                    "太多，本次没有办理。请稍后再试。"));
    return refuse_over_limit(b, "at_once", wait_s, &why);
}

static struct quota_usage_key usage_counter_key(const struct request_limit_check *b)
{
    return (struct quota_usage_key){bytes_str(b->call->who.name), b->kind,
                                    date_to_days(date_in_beijing(b->call->now))};
}

/* Appends an error message to *why if the request would exceed the daily or yearly usage limit. The
 * caller's requests that are still running count as used. */
static enum gz_err explain_exceeded_limit(const struct request_limit_check *b, const char *period,
                                          struct quota_usage spent, struct quota_usage limit,
                                          struct buf *why)
{
    const char *noun = budget_of(b->kind)->noun;
    if (spent.steps + b->reservation.other_running_n >= limit.steps)
        return buf_addf(why, "%s在网上%s最多 %lld 次，本次没有办理。", period, noun,
                        (long long)limit.steps);
    if (b->upload_bytes == 0 || limit.bytes == 0 || spent.bytes + b->upload_bytes <= limit.bytes)
        return GZ_OK;
    return buf_addf(why, "%s在网上%s，文件合计最多 %lld MB，本次没有办理。", period, noun,
                    (long long)(limit.bytes >> MB_SHIFT));
}

static enum gz_err check_daily_and_yearly_quotas(const struct request_limit_check *b)
{
    const struct budget         *limits = budget_of(b->kind);
    const struct quota_usage_key key = usage_counter_key(b);
    DEFER(buf_fini) struct buf   why = {0};
    struct quota_usage           day, year;
    DB_SESSION(db, b->pool);
    TRY(quota_usage_get(db, &key, &day, &year));
    TRY(explain_exceeded_limit(b, "一年内", year, limits->year, &why));
    if (why.n == 0) TRY(explain_exceeded_limit(b, "每天", day, limits->day, &why));
    if (why.n == 0) return GZ_OK;
    const int64_t of_day_s = (b->call->now.s + (int64_t)BEIJING_MINUTES * MINUTE_S) % DAY_S;
    return refuse_over_limit(b, "too_many", DAY_S - of_day_s, &why);
}

/* Returns an upper bound on the number of members and elements in a JSON text, without parsing
 * it. */
static size_t count_json_values(struct bytes text)
{
    size_t n = 0;
    bool   is_in_string = false;
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if (c == '\\') i++;
        else if (c == '"') is_in_string = !is_in_string;
        else n += !is_in_string && (c == '{' || c == '[' || c == ',');
    }
    return n;
}

/* Refuses an oversized JSON body before it is parsed. Each parsed JSON value takes about 200 bytes
 * of memory, so a 1 MB body of empty objects would take 80 MB. */
static enum gz_err check_body_size(const struct request_limit_check *b)
{
    const struct bytes         body = b->call->request->body;
    DEFER(buf_fini) struct buf why = {0};
    if (b->call->who.name[0] == 0 ? body.n <= STRANGER_BODY_MAX
                                  : count_json_values(body) <= BODY_VALUES_MAX)
        return GZ_OK;
    TRY(buf_add_all(&why, "填写的内容过多，本次没有办理。",
                    offline_alternative_when_over_limit(b)));
    TRY(page_write_error(b->call->reply, GZ_LIMIT, buf_bytes(&why)));
    return GZ_DENIED;
}

enum gz_err request_limits_admit(struct request_limit_check *b)
{
    if (b->kind == BUDGET_NONE) return GZ_OK;
    TRY(check_rate_and_concurrency(b));
    TRY(check_body_size(b));
    return budget_of(b->kind)->day.steps == 0 ? GZ_OK : check_daily_and_yearly_quotas(b);
}

static enum gz_err store_daily_usage(const struct request_limit_check *b)
{
    const struct quota_usage_key key = usage_counter_key(b);
    DB_SESSION(db, b->pool);
    DB_BEGIN(db);
    TRY(quota_usage_add(db, &key, b->upload_bytes));
    return db_commit(db);
}

static void release_download_slot(void *reservation)
{
    rate_limiter_release_request(reservation);
    free(reservation);
}

static void hold_rate_limit_slot_until_file_sent(struct request_limit_check *b)
{
    struct rate_limit_reservation *reservation = malloc(sizeof *reservation);
    if (reservation == NULL) return;
    *reservation = b->reservation;
    b->reservation = (struct rate_limit_reservation){0};
    rate_limiter_charge_memory(reservation, (int64_t)b->call->reply->body.n);
    http_when_over(b->call->request, release_download_slot, reservation);
}

void request_limits_record_usage(struct request_limit_check *b)
{
    const struct budget *limits = budget_of(b->kind);
    if (b->kind == BUDGET_NONE || b->call->reply->status >= 400) return;
    if (limits->held_bytes > 0) hold_rate_limit_slot_until_file_sent(b);
    /* The request has already taken effect, so a failure to count it is only logged. */
    const enum gz_err e = limits->day.steps == 0 ? GZ_OK : store_daily_usage(b);
    if (e != GZ_OK) log_line(LOG_WARNING, "pages", "a step was not counted: %s", err_name(e));
}

void request_limit_check_fini(struct request_limit_check *b)
{
    rate_limiter_release_request(&b->reservation);
}
