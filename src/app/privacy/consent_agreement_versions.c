#include "app/privacy/consent_agreement_versions.h"

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_member.h"
#include "intake/kind_file.h"
#include "store/people/customer_message.h"

enum { AGREEMENT_BODY_MAX = 50000, PURPOSES_MAX = 95, SCOPE_MAX = 500, VERSION_MAX = 32 };

void all_agreement_versions_fini(struct all_consent_agreement_versions *t)
{
    pool_fini(&t->pool);
}

/* Splits a list of purposes at the same separators that are allowed in an incoming consent
 * record. */
static struct consent_items split_consent_purposes(struct bytes text, struct memory_pool *pool)
{
    struct consent_items items = {0};
    for (size_t at = 0, from = 0; at < text.n;) {
        const size_t before = at;
        const bool   is_separator = consent_separates_purposes(text_next_rune(text, &at));
        if (!is_separator && at < text.n) continue;
        const struct bytes item =
            form_trim_whitespace(bytes_slice(text, from, is_separator ? before : at));
        if (item.n > 0 && !consent_items_contain(items, item)) POOL_APPEND(pool, items, &item);
        from = at;
    }
    return items;
}

struct agreement_version agreement_version_from_database_row(
    const struct consent_agreement_version *r, struct memory_pool *pool)
{
    DEFER(buf_fini) struct buf whole = {0};
    char                       hex[2 * HASH_SIZE + 1];
    pool->has_failed |=
        buf_addf(&whole, "%s\n%s\n%s\n%s\n%s\n%s\n%s", agreement_title(r->agreement), r->version,
                 r->scope, r->required_purposes, r->optional_purposes, r->receivers,
                 r->body) != GZ_OK;
    const struct hash sm3 = hash_of(SUITE_GM, buf_bytes(&whole));
    text_to_hex(BYTES_OF(sm3.b), hex);
    return (struct agreement_version){
        .agreement = r->agreement,
        .version = bytes_str(r->version),
        .sm3 = bytes_str(pool_copy_string(pool, bytes_str(hex))),
        .effective_on = r->effective_from,
        .required_items = split_consent_purposes(bytes_str(r->required_purposes), pool),
        .optional_items = split_consent_purposes(bytes_str(r->optional_purposes), pool)};
}

enum gz_err all_agreement_versions_read(struct db *db, struct all_consent_agreement_versions *out)
{
    TRY(agreement_versions_read_all(db, &out->pool, &out->rows));
    POOL_EACH(r, out->rows) {
        if (r->published_by == 0) continue;
        const struct agreement_version terms = agreement_version_from_database_row(r, &out->pool);
        POOL_APPEND(&out->pool, out->published, &terms);
    }
    return pool_check_for_failed_allocation(&out->pool);
}

const struct consent_agreement_version *find_published_agreement_version(
    const struct all_consent_agreement_versions *t, enum agreement a, struct bytes version)
{
    POOL_EACH(r, t->rows)
        if (r->published_by != 0 && r->agreement == a && bytes_eq(bytes_str(r->version), version))
            return r;
    return NULL;
}

enum gz_err agreement_type_from_request(const struct privacy_request_context *x,
                                        enum agreement                       *out)
{
    for (*out = 0; *out < AGREEMENTS; ++*out)
        if (json_member_is(x->body, "agreement", agreement_keys[*out])) return GZ_OK;
    return refuse(x->why, GZ_MALFORMED, "没有这份协议，请返回后重新选择。");
}

/* --- drafting a version of an agreement ------------------------------------------------------- */

void agreement_add_form_fields(struct form                            *form,
                               const struct consent_agreement_version *existing_version)
{
    static const struct form_field fields[] = {
        {"version", "版本号", .max = VERSION_MAX, .hint = "如 2026.2，与业务系统登记的版本一致"},
        {"from", "启用日期", .type = TYPED_ANY_DAY, .hint = "补录历史版本的，填当时的日期"},
        {"body", "正文", .type = TYPED_LONG, .max = AGREEMENT_BODY_MAX, .hint = "每段一行"},
        /* The following form fields apply only to consent agreements, not to the loan contract. */
        {"scope", "信息范围", .max = SCOPE_MAX},
        {"receivers", "接收方", .max = SCOPE_MAX},
        {"needed", "必选用途", .max = PURPOSES_MAX, .hint = "以顿号分隔，由客户逐项勾选"},
        {"free", "可选用途", .max = PURPOSES_MAX, .is_optional = true},
    };
    char              day[DATE_TEXT_SIZE];
    const char       *from = existing_version->effective_from.year == 0
                                 ? NULL
                                 : date_encode(existing_version->effective_from, day);
    const char *const values[] = {existing_version->version,
                                  from,
                                  existing_version->body,
                                  existing_version->scope,
                                  existing_version->receivers,
                                  existing_version->required_purposes,
                                  existing_version->optional_purposes};
    const size_t      n = existing_version->agreement == AGREEMENT_CONTRACT ? 3 : COUNT_OF(fields);
    for (size_t i = 0; i < n; i++) form_declare_and_read_field(form, &fields[i], values[i]);
}

/* Some kinds of record are accepted only if the customer has consented to a certain purpose. Checks
 * that the agreement `t` lists such a purpose for `kind`, because otherwise every incoming record
 * of that kind would be rejected. */
static enum gz_err check_consent_purposes_allow_record_kind(const struct privacy_request_context *x,
                                                            const struct agreement_version       *t,
                                                            const struct kind *kind)
{
    const size_t        at = kind_find(kind, BYTES_LIT("query_purpose"));
    const bool          is_inquiry = at < kind->fields_n;
    const struct bytes *wanted = is_inquiry ? kind->fields[at].choices : &kind->consent.purpose;
    const size_t        n = is_inquiry ? kind->fields[at].choices_n : wanted->n > 0;
    if (n == 0) return GZ_OK;
    for (size_t i = 0; i < n; i++)
        if (consent_items_contain(t->required_items, wanted[i]) ||
            consent_items_contain(t->optional_items, wanted[i]))
            return GZ_OK;
    TRY(buf_add_str(x->why, "“必选用途”或“可选用途”须包含"));
    for (size_t i = 0; i < n; i++)
        TRY(buf_addf(x->why, "%s%.*s", i == 0 ? "" : "或", (int)wanted[i].n, wanted[i].p));
    return refusef(x->why, GZ_MALFORMED, "，否则%.*s无法存证", (int)kind->label.n, kind->label.p);
}

static enum gz_err check_draft_consent_purposes(const struct privacy_request_context   *x,
                                                const struct consent_agreement_version *r)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct agreement_version      t = agreement_version_from_database_row(r, &pool);
    if (t.required_items.n == 0) return refuse(x->why, GZ_MALFORMED, "“必选用途”至少填写一项");
    POOL_EACH(item, t.optional_items)
        if (consent_items_contain(t.required_items, *item))
            return refuse(x->why, GZ_MALFORMED, "“可选用途”与必选用途重复：请删除重复项");
    for (size_t i = 0; i < catalog_count_kinds(x->bank->catalog); i++) {
        const struct kind *kind = catalog_kind_at(x->bank->catalog, i);
        if (kind->consent.agreement == r->agreement)
            TRY(check_consent_purposes_allow_record_kind(x, &t, kind));
    }
    return pool_check_for_failed_allocation(&pool);
}

static enum gz_err read_agreement_draft(const struct privacy_request_context *x, int64_t id,
                                        struct all_consent_agreement_versions *texts,
                                        struct consent_agreement_version      *out)
{
    TRY(all_agreement_versions_read(x->db, texts));
    POOL_EACH(r, texts->rows) {
        if (r->id != id || r->published_by != 0) continue;
        *out = *r;
        return GZ_OK;
    }
    return refuse(x->why, GZ_CONFLICT, "该草稿已发布、修改或删除：请刷新页面");
}

static enum gz_err remove_agreement_draft(const struct privacy_request_context *x, int64_t id)
{
    DEFER(all_agreement_versions_fini) struct all_consent_agreement_versions texts = {0};
    struct consent_agreement_version                                         draft;
    TRY(read_agreement_draft(x, id, &texts, &draft));
    return agreement_version_remove_draft(x->db, id);
}

enum gz_err agreement_save_draft(const struct privacy_request_context *x, int64_t id)
{
    DEFER(form_fini) struct form     form = {.body = x->body, .today = date_in_beijing(x->now)};
    struct consent_agreement_version r = {.written_by = x->user->id, .written_s = x->now.s};
    TRY(agreement_type_from_request(x, &r.agreement));
    agreement_add_form_fields(&form, &r);
    TRY(form_finish_and_report_errors(&form, x->why));
    TRY(date_decode(json_member_bytes(form.values, "from"), &r.effective_from));
    r.version = json_member_str(form.values, "version");
    r.body = json_member_str(form.values, "body");
    r.scope = json_member_str(form.values, "scope");
    r.receivers = json_member_str(form.values, "receivers");
    r.required_purposes = json_member_str(form.values, "needed");
    r.optional_purposes = json_member_str(form.values, "free");
    if (r.agreement != AGREEMENT_CONTRACT) TRY(check_draft_consent_purposes(x, &r));
    DB_BEGIN(x->db);
    if (id != 0) TRY(remove_agreement_draft(x, id));
    const enum gz_err e = agreement_version_add(x->db, &r);
    if (e == GZ_CONFLICT) return refuse(x->why, e, "“版本号”已使用：请填写新的版本号");
    TRY(e);
    return db_commit(x->db);
}

enum gz_err agreement_discard_draft(const struct privacy_request_context *x, int64_t id)
{
    DB_BEGIN(x->db);
    TRY(remove_agreement_draft(x, id));
    return db_commit(x->db);
}

/* --- publishing a drafted agreement, or returning it to its author ---------------------------- */

const struct form_field agreement_return_fields[] = {
    {"objection", "退回理由", TYPED_LONG, .is_marked_required = true}, {0}};

/* Notifies all customers when a new version of an agreement replaces the version in force. A
 * version with an earlier effective date than the current version causes no message. */
static enum gz_err notify_customers_of_new_agreement_version(
    const struct privacy_request_context *x, struct published_agreement_versions earlier,
    const struct agreement_version *t)
{
    const struct agreement_version *old =
        agreement_version_in_force(earlier, t->agreement, date_in_beijing(x->now));
    if (t->agreement == AGREEMENT_CONTRACT || old == NULL ||
        date_to_days(t->effective_on) < date_to_days(old->effective_on))
        return GZ_OK;
    char today[DATE_TEXT_SIZE];
    return customer_message_add_for_all_customers(
        x->db, MESSAGE_AGREEMENT_CHANGED, "/phone/consents",
        date_encode(date_in_beijing(x->now), today), x->now);
}

enum gz_err agreement_publish_or_reject_draft(const struct privacy_request_context *x, int64_t id,
                                              bool should_publish)
{
    DEFER(all_agreement_versions_fini) struct all_consent_agreement_versions texts = {0};
    DEFER(form_fini) struct form     form = {.body = x->body};
    struct consent_agreement_version r = {0};
    char                             day[DATE_TEXT_SIZE];
    if (!should_publish) TRY(form_read(&form, agreement_return_fields, x->why));
    DB_BEGIN(x->db);
    TRY(read_agreement_draft(x, id, &texts, &r));
    const struct agreement_version terms = agreement_version_from_database_row(&r, &texts.pool);
    if (permission_breaks_separation_of_duties(
            x->permit, &(struct permission_target){.earlier_actor = r.written_by}))
        return refuse(x->why, GZ_DENIED, "不能审批本人起草的文本：请由另一人办理");
    if (!bytes_eq(terms.sm3, json_member_bytes(x->body, "sm3")) ||
        !json_member_is(x->body, "from", date_encode(r.effective_from, day)) || r.objection[0] != 0)
        return refuse(x->why, GZ_CONFLICT, "该草稿已修改或退回：请刷新页面后重新审阅");
    r.objection = json_member_str(form.values, "objection");
    if (should_publish) {
        r.published_by = x->user->id;
        r.published_s = x->now.s;
        TRY(notify_customers_of_new_agreement_version(x, texts.published, &terms));
    }
    TRY(agreement_version_set_review_result(x->db, &r));
    return db_commit(x->db);
}
