#include "app/litigation/notice/record_debtor_letter_delivery.h"

#include <ctype.h>
#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/loan/party_named_in_record.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/crypto/hash.h"
#include "document/pdf_join_and_split.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/suit_field_schema.h"

enum { MOBILE_DIGITS = 11 };

/* --- building the evidence record of a sent letter -------------------------------------------- */

struct letter_evidence_record {
    json_t    *fields;
    struct buf pdf; /* the PDF that is attached to the record as its first file */
};

static void letter_evidence_record_fini(struct letter_evidence_record *r)
{
    json_decref(r->fields);
    wiped_buf_fini(&r->pdf);
}

/* Sets a date field of the letter's record. Staff state only the day, so no time is recorded. */
static void set_record_date_field(json_t *fields, const char *name, struct date day)
{
    char text[DATE_TEXT_SIZE];
    json_member_set(fields, name, bytes_str(date_encode(day, text)));
}

static bool is_sent_by_text_message(const json_t *fields)
{
    return strcmp(json_member_str(fields, "channel"), "短信") == 0;
}

static enum debtor_letter_part choose_letter_or_text_message_version(const json_t *fields)
{
    return is_sent_by_text_message(fields) ? NOTICE_ROW_MESSAGE : NOTICE_ROW_LETTER;
}

/* Sets the fields of a sent letter's evidence record: number, kind, content hash and addressee. A
 * borrower who has changed his name is not named, because the debt calculation recognises only the
 * name in the contract. */
static void set_letter_record_fields(const json_t *letter, json_t *fields)
{
    const struct bytes to = json_member_bytes(letter, "to");
    const struct hash  digest = hash_of(
        SUITE_GM, letter_section_text(letter, choose_letter_or_text_message_version(fields)));
    const char *kind = is_sent_by_text_message(fields) ? "短信催收" : "催收函";
    char        hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), hex);
    json_member_set(fields, "content_sm3", bytes_str(hex));
    json_member_set(fields, "notice_no", json_member_bytes(letter, "number"));
    json_member_set(fields, "notice_kind",
                    bytes_str(debtor_letter_kind_of_json(letter) == NOTICE_ACCELERATION
                                  ? "宣布提前到期"
                                  : kind));
    if (!json_member_bool(letter, "is_borrower") ||
        bytes_eq(to, json_member_bytes(letter, "borrower"))) {
        const struct bytes key = json_member_bytes(letter, "party");
        json_member_set(fields, "party.name", to);
        if (!bytes_eq(key, to)) json_member_set(fields, PARTY_NUMBER_FIELD, key);
    }
    if (debtor_letter_kind_of_json(letter) == NOTICE_ACCELERATION ||
        json_object_get(letter, "doubt") == NULL)
        json_member_set(fields, "amount", json_member_bytes(letter, "amount"));
}

struct letter_audit_log_context {
    const struct debtor_letter_action_context *action;
    const json_t                              *letter, *fields;
};

static enum gz_err audit_letter_dispatch_or_outcome(void *ctx, const char *)
{
    const struct letter_audit_log_context *x = ctx;
    const bool is_sending = strcmp(json_member_str(x->fields, "delivery"), "待回执") == 0;
    return letter_write_audit_entry(x->action, is_sending ? "notice_sent" : "notice_reported",
                                    x->letter);
}

static enum gz_err store_letter_evidence_record(const struct debtor_letter_action_context *d,
                                                const struct letter_with_delivery         *o,
                                                const struct letter_evidence_record       *r,
                                                struct bytes receipt, struct buf *why)
{
    const struct manual_record_context x = {d->l->bank, d->l->db, d->who, d->permit, d->now};
    const struct manual_loan_record    a = {
        .loan_id = o->facts.matter_id,
        .kind = NOTICE_RECORD_KIND,
        .fields = r->fields,
        .files = {buf_bytes(&r->pdf), receipt},
        .on_record = audit_letter_dispatch_or_outcome,
        .ctx = &(struct letter_audit_log_context){d, o->letter, r->fields}};
    char id[ENTRY_ID_SIZE + 1];
    return enter_loan_record_by_hand(&x, &a, id, why);
}

static enum gz_err check_letter_event_date(const struct debtor_letter_action_context *d,
                                           struct date day, struct date earliest,
                                           const char *earlier_event, struct buf *why)
{
    if (date_to_days(day) > date_to_days(date_in_beijing(d->now)))
        return refuse(why, GZ_MALFORMED, "日期晚于今日：请填写今日或此前的日期");
    if (date_to_days(day) >= date_to_days(earliest)) return GZ_OK;
    TRY(buf_add_str(why, "本通知于"));
    TRY(date_append_in_chinese(earliest, why));
    return refuse_all(why, GZ_MALFORMED, earlier_event, "，所填日期不能早于该日：请核对日期");
}

/* --- recording a letter's delivery outcome ---------------------------------------------------- */

static enum gz_err add_receipt_pages(struct bytes receipt, struct buf *out)
{
    if (strcmp(content_type_of(receipt), "application/pdf") == 0) return buf_add(out, receipt);
    return pdf_from_image(receipt, out);
}

static enum gz_err render_letter_with_receipt(const struct debtor_letter_action_context *d,
                                              const json_t *letter, struct bytes receipt,
                                              struct letter_evidence_record *r, struct buf *why)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list stack = {0};
    struct buf                                    *pdf;
    enum gz_err                                    e = GZ_OK;
    TRY(pdf_join_list_add_empty_buffer(&stack, &pdf));
    TRY(letter_section_pdf(d->l->fonts, letter, choose_letter_or_text_message_version(r->fields),
                           pdf));
    if (receipt.n > 0) TRY(pdf_join_list_add_empty_buffer(&stack, &pdf));
    if (receipt.n > 0) e = add_receipt_pages(receipt, pdf);
    if (e == GZ_OK) e = pdf_join_list_merge(&stack, &r->pdf);
    if (e != GZ_MALFORMED && e != GZ_LIMIT) return e;
    return refuse(why, GZ_MALFORMED,
                  "“回执”无法打开：须为未加密的 PDF、JPG 或 PNG，请重新扫描或拍照");
}

/* Adds the letter's outcome (delivered, refused or returned) and a PDF of the letter with its
 * receipt to the record `r`. r->fields must already have "channel", the means of sending. */
static enum gz_err set_delivery_outcome_fields(const struct debtor_letter_action_context *d,
                                               const json_t                              *letter,
                                               const struct letter_delivery_outcome      *o,
                                               struct letter_evidence_record *r, struct buf *why)
{
    const char *arrived = is_sent_by_text_message(r->fields) ? "已送达" : "已签收";
    const char *failed = o->state == LETTER_REFUSED ? "拒收" : "未送达";
    json_member_set(r->fields, "delivery",
                    bytes_str(o->state == LETTER_ARRIVED ? arrived : failed));
    if (o->state != LETTER_RETURNED) set_record_date_field(r->fields, "delivered_at", o->on);
    return render_letter_with_receipt(d, letter, o->receipt, r, why);
}

static const char *why_delivery_report_is_refused(const struct letter_delivery *c,
                                                  enum letter_delivery_status   reported)
{
    if (c->state == LETTER_WRITTEN) return "本通知尚未寄出：请先登记邮寄、短信或当面送达";
    if (c->state == LETTER_ARRIVED) return "本通知已登记送达，无需重复提交";
    if (c->state != LETTER_SENT && reported != LETTER_ARRIVED) return "已登记未送达，无需重复提交";
    return NULL;
}

enum gz_err debtor_letter_record_outcome(const struct debtor_letter_action_context *d,
                                         struct bytes                               number,
                                         const struct letter_delivery_outcome *o, struct buf *why)
{
    static const char *const as_sent[] = {"channel", "target", "delivery_source", "occurred_at"};
    DEFER(letter_with_delivery_fini) struct letter_with_delivery     x = {0};
    DEFER(letter_evidence_record_fini) struct letter_evidence_record r = {.fields = json_object()};
    struct date                                                      sent_on = {0};
    TURN_TAKE(letter_lock);
    TRY(stored_letter_read_with_delivery(d, number, &x, why));
    const char *obstacle = why_delivery_report_is_refused(&x.delivery, o->state);
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    if (o->state == LETTER_ARRIVED && o->receipt.n == 0 && x.delivery.unmatched_report == NULL)
        return refuse(why, GZ_MALFORMED, "请上传“回执”：缺少回执无法证明送达");
    for (size_t i = 0; i < COUNT_OF(as_sent); i++)
        json_member_set(r.fields, as_sent[i],
                        loan_field_value(&x.facts, x.delivery.sending, as_sent[i]));
    TRY(loan_parse_beijing_date(json_member_bytes(r.fields, "occurred_at"), &sent_on));
    TRY(check_letter_event_date(d, o->on, sent_on, "寄出", why));
    set_letter_record_fields(x.letter, r.fields);
    TRY(set_delivery_outcome_fields(d, x.letter, o, &r, why));
    return store_letter_evidence_record(d, &x, &r, o->receipt, why);
}

/* --- recording that a letter was sent --------------------------------------------------------- */

/* Copies a typed number in upper case, without spaces and hyphens. Returns false if it is too long
 * or has anything but letters and digits. */
static bool normalise_tracking_or_phone_number(struct bytes typed,
                                               char         out[LETTER_TRACKING_MAX + 1])
{
    size_t n = 0;
    for (size_t i = 0; i < typed.n; i++) {
        if (typed.p[i] == ' ' || typed.p[i] == '-') continue;
        if (typed.p[i] >= 0x80 || !isalnum(typed.p[i]) || n == LETTER_TRACKING_MAX) return false;
        out[n++] = (char)toupper(typed.p[i]);
    }
    out[n] = 0;
    return true;
}

static enum gz_err set_postal_tracking_field(const json_t *letter, struct bytes tracking,
                                             json_t *fields, struct buf *why)
{
    char number[LETTER_TRACKING_MAX + 1];
    if (json_member_bytes(letter, "address").n == 0)
        return refuse(why, GZ_CONFLICT, "缺少收件人地址：请先填写地址");
    if (!normalise_tracking_or_phone_number(tracking, number) ||
        strlen(number) < LETTER_TRACKING_MIN)
        return refusef(why, GZ_MALFORMED, "“快递单号”须为 %d 至 %d 位字母和数字：请按面单填写",
                       LETTER_TRACKING_MIN, LETTER_TRACKING_MAX);
    json_object_set_new(fields, "delivery_source", json_sprintf("邮寄单号 %s", number));
    return GZ_OK;
}

static enum gz_err set_mobile_number_field(struct bytes phone, json_t *fields, struct buf *why)
{
    char number[LETTER_TRACKING_MAX + 1];
    if (!normalise_tracking_or_phone_number(phone, number) || strlen(number) != MOBILE_DIGITS ||
        strspn(number, "0123456789") != MOBILE_DIGITS || number[0] != '1')
        return refuse(why, GZ_MALFORMED, "“手机号”须为 1 开头的 11 位数字");
    json_member_set(fields, "target", bytes_str(number));
    return GZ_OK;
}

static enum gz_err set_sending_record_fields(const json_t                         *letter,
                                             const struct letter_dispatch_details *s,
                                             json_t *fields, struct buf *why)
{
    static const char *const channels[] = {
        [LETTER_BY_POST] = "信函", [LETTER_BY_MESSAGE] = "短信", [LETTER_BY_HAND] = "上门"};
    json_member_set(fields, "channel", bytes_str(channels[s->channel]));
    json_member_set(fields, "delivery", BYTES_LIT("待回执"));
    set_letter_record_fields(letter, fields);
    if (s->channel == LETTER_BY_MESSAGE) return set_mobile_number_field(s->phone, fields, why);
    if (s->channel == LETTER_BY_HAND)
        return s->receipt.n > 0 ? GZ_OK : refuse(why, GZ_MALFORMED, "请上传收件人签字的“回执”");
    json_member_set(fields, "target", json_member_bytes(letter, "address"));
    return set_postal_tracking_field(letter, s->tracking, fields, why);
}

/* A letter delivered by hand is never in transit, so its only record is that of its delivery. */
enum gz_err debtor_letter_record_dispatch(const struct debtor_letter_action_context *d,
                                          struct bytes                               number,
                                          const struct letter_dispatch_details *s, struct buf *why)
{
    DEFER(letter_with_delivery_fini) struct letter_with_delivery     x = {0};
    DEFER(letter_evidence_record_fini) struct letter_evidence_record r = {.fields = json_object()};
    const struct letter_delivery_outcome handed = {LETTER_ARRIVED, s->on, s->receipt};
    const bool                           is_handed = s->channel == LETTER_BY_HAND;
    TURN_TAKE(letter_lock);
    TRY(stored_letter_read_with_delivery(d, number, &x, why));
    if (x.delivery.state != LETTER_WRITTEN)
        return refuse(why, GZ_CONFLICT, "本通知已登记寄出，无需重复提交");
    TRY(check_letter_event_date(d, s->on, letter_written_date(x.letter), "起草", why));
    TRY(set_sending_record_fields(x.letter, s, r.fields, why));
    set_record_date_field(r.fields, "occurred_at", s->on);
    TRY(is_handed ? set_delivery_outcome_fields(d, x.letter, &handed, &r, why)
                  : letter_section_pdf(d->l->fonts, x.letter,
                                       choose_letter_or_text_message_version(r.fields), &r.pdf));
    return store_letter_evidence_record(d, &x, &r, is_handed ? s->receipt : (struct bytes){0}, why);
}
