#include "app/court/party/defendant_document_sharing.h"

#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/personal_document_owner.h"
#include "store/court/case_file_documents.h"

/* Whether co-defendants may see this kind of document. Any kind not listed is private. Settlement
 * offers are left out because they are not evidence (LAW
 * 最高人民法院关于适用民事诉讼法的解释#107). */
static bool is_kind_shareable_with_defendants(enum defendant_document_kind kind)
{
    return kind == PARTY_PAPER_ANSWER || kind == PARTY_PAPER_CHALLENGE ||
           kind == PARTY_PAPER_DISPUTE || kind == PARTY_PAPER_EVIDENCE ||
           kind == PARTY_PAPER_REQUEST || kind == PARTY_PAPER_APPEAL;
}

/* A mobile number has 11 digits, and an identity number 18, or 17 and an X. */
static bool text_has_phone_or_id_number(const char *text)
{
    for (const char *at = text; *at != 0;) {
        const size_t n = strspn(at, "0123456789");
        if ((n == 11 && *at == '1') || n == 18 || (n == 17 && (at[n] == 'X' || at[n] == 'x')))
            return true;
        at += n > 0 ? n : 1;
    }
    return false;
}

static bool contains_phone_or_id_number(const json_t *form_input)
{
    const char *key;
    json_t     *member;
    if (json_is_string(form_input))
        return text_has_phone_or_id_number(json_string_value(form_input));
    json_object_foreach((json_t *)(uintptr_t)form_input, key, member)
        if (contains_phone_or_id_number(member)) return true;
    return false;
}

/* Whether the exhibit's name suggests a photograph of a private document, such as an address, a
 * settlement offer or a power of attorney. */
static bool name_suggests_private_document(const char *name)
{
    static const char *const keywords[] = {"地址", "住址", "调解", "和解", "还款方案", "委托书"};
    for (size_t i = 0; i < COUNT_OF(keywords); i++)
        if (strstr(name, keywords[i]) != NULL) return true;
    return false;
}

struct default_document_sharing default_sharing_of_document(const struct submitted_document *p)
{
    if (!is_kind_shareable_with_defendants(p->machine_state.kind))
        return (struct default_document_sharing){SHARING_NEVER, "此类材料不发送其他被告"};
    if (file_name_suggests_personal_document(bytes_str(p->content.name)))
        return (struct default_document_sharing){SHARING_NEVER, "身份材料不发送其他被告"};
    if (p->is_hard_copy)
        return (struct default_document_sharing){
            SHARING_ON_REVIEW, "扫描件可能含有身份证件、住址或电话，请查阅后决定"};
    if (name_suggests_private_document(p->content.name))
        return (struct default_document_sharing){SHARING_ON_REVIEW,
                                                 "可能是住址、调解方案或委托材料，请查阅后决定"};
    if (contains_phone_or_id_number(p->content.json))
        return (struct default_document_sharing){
            SHARING_ON_REVIEW, "文字中可能含有手机号码或身份证号码，请查阅后决定"};
    return (struct default_document_sharing){SHARING_BY_DEFAULT, NULL};
}

static bool is_served_co_defendant(const struct case_with_defendants *c,
                                   const struct case_defendant *author, int party_position)
{
    const struct case_defendant *d = case_defendant_at_position(c, party_position);
    return d != NULL && d != author && d->is_served &&
           court_case_has_party(&c->decoded.status.progress, party_position);
}

bool defendant_document_is_readable_by(const struct case_with_defendants *c,
                                       const struct case_defendant       *author,
                                       const struct submitted_document   *p,
                                       struct document_requester          reader)
{
    if (reader.side == READER_COURT) return true;
    if (reader.side == READER_PLAINTIFF) return p->machine_state.is_sent;
    return reader.place == author->position ||
           (p->is_shared && is_served_co_defendant(c, author, reader.place));
}

bool may_co_defendant_know_of_withheld_document(const struct case_with_defendants *c,
                                                const struct case_defendant       *author,
                                                const struct submitted_document   *p,
                                                int                                reader_position)
{
    return p->machine_state.is_sent && !p->is_shared &&
           is_kind_shareable_with_defendants(p->machine_state.kind) &&
           is_served_co_defendant(c, author, reader_position);
}

bool document_is_hidden_from_co_defendants(const struct case_with_defendants *c,
                                           const struct submitted_document   *p)
{
    return default_sharing_of_document(p).sharing == SHARING_NEVER ||
           (c->defendants_n > 1 && !p->is_shared);
}

/* If there is only one defendant, his documents are not shared by default. A co-defendant may be
 * added later, and nobody has checked whether he should see them. */
enum gz_err defendant_document_set_sharing(const struct case_with_defendants *c,
                                           struct submitted_document *p, const json_t *is_shared,
                                           struct buf *why)
{
    const struct default_document_sharing advice = default_sharing_of_document(p);
    if (is_shared != NULL && !json_is_boolean(is_shared))
        return refuse(why, GZ_MALFORMED, "请选择是否发送其他被告");
    if (json_is_true(is_shared) && advice.sharing == SHARING_NEVER)
        return refuse(why, GZ_CONFLICT, advice.why);
    p->is_shared = is_shared != NULL ? json_is_true(is_shared)
                                     : advice.sharing == SHARING_BY_DEFAULT && c->defendants_n > 1;
    return json_put(p->stored, "is_shared", json_boolean(p->is_shared));
}

enum gz_err share_or_withhold_forwarded_document(const struct court_staff_context      *d,
                                                 const struct defendant_action_request *o,
                                                 struct buf                            *why)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    const json_t          *is_shared = json_object_get(o->body, "is_shared");
    struct case_defendant *author;
    DB_BEGIN(d->db);
    TRY(defendant_action_load_case(d, o, &c, &author, why));
    const struct submitted_document *found =
        defendant_document_by_number(author, json_member_int(o->body, "paper"));
    if (found == NULL) return refuse(why, GZ_MISSING, "无此材料，或被告已撤回");
    if (!found->machine_state.is_sent) return refuse(why, GZ_CONFLICT, "该材料尚未转送：请先转送");
    struct submitted_document p = *found;
    TRY(defendant_document_set_sharing(&c, &p, is_shared != NULL ? is_shared : json_null(), why));
    TRY(case_store_defendant_document(&c, o->party_position, &p, 0));
    TRY(case_store_defendant_online_consents(&c, author, p.is_shared ? "share" : "withhold"));
    TRY(case_file_list_mark_outdated(d->db, c.suit.id));
    TRY(db_commit(d->db));
    d->court->changed(d->court->ctx);
    return GZ_OK;
}
