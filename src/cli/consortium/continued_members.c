#include "cli/consortium/continued_members.h"

#include "cli/init_address.h"
#include "core/self_signed.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/governance_state.h"
#include "ledger/policy_roster.h"

static enum gz_err refuse_members(const char *subject, const char *why)
{
    fprintf(stderr, "guzheng: %s %s\n", subject, why);
    return GZ_MISMATCH;
}

static bool has_newcomer(const struct continued_members *m)
{
    return m->witness.name[0] != 0;
}

/* --- What changes ----------------------------------------------------------------------------- */

static bool decode_court_key(const json_t *court, enum key_purpose purpose, struct key *out)
{
    return key_decode(json_member_bytes(court, process_purpose_word(purpose)), out) == GZ_OK &&
           out->purpose == purpose && json_member_is(court, "organisation", out->name);
}

static bool decode_court(const json_t *court, struct continued_members *out)
{
    struct init_address at;
    const char         *url = json_member_str(court, "url");
    const bool          is_node = json_object_get(court, "validator") != NULL;
    const bool          has_platform = json_object_get(court, "platform") != NULL;
    if (is_node || !json_member_is(court, "role", "court")) return false;
    if (!gov_is_name(json_member_bytes(court, "organisation"))) return false;
    if (!init_address_decode(url, &at) || at.way == INIT_TLS) return false;
    (void)snprintf(out->url, sizeof out->url, "%s", url);
    if (has_platform && !decode_court_key(court, KEY_RECEIPT, &out->receipt)) return false;
    return decode_court_key(court, KEY_WITNESS, &out->witness) &&
           decode_court_key(court, KEY_SUBMISSION, &out->submission);
}

enum gz_err continued_members_read(const char *description, const char *leaver,
                                   struct continued_members *out)
{
    (void)snprintf(out->leaver, sizeof out->leaver, "%s", leaver == NULL ? "" : leaver);
    if (description == NULL) return GZ_OK;
    DEFER(json_unref) json_t *court = json_load_file(description, JSON_REJECT_DUPLICATES, NULL);
    if (decode_court(court, out)) return GZ_OK;
    return refuse_members(description, "不是 guzheng init-court 写出的机构说明，或已被改动");
}

enum gz_err continued_members_set_log_url(const char *url, struct continued_members *out)
{
    struct init_address at;
    if (url == NULL) return GZ_OK;
    if (strlen(url) >= sizeof out->log_url || !init_address_decode(url, &at) || at.way == INIT_TLS)
        return refuse_members(url, "不能作为账本的地址：请写成 http://10.1.0.2:18080 的形式");
    (void)snprintf(out->log_url, sizeof out->log_url, "%s", url);
    return GZ_OK;
}

static void find_log_url(const struct genesis *g, struct continued_members *out)
{
    struct policy_roster roster;
    if (policy_roster_decode(g->policy_text, ROSTER_WITNESSED, &roster) != GZ_OK) return;
    (void)snprintf(out->log_url, sizeof out->log_url, "%.*s", (int)roster.log_url.n,
                   (const char *)roster.log_url.p);
}

/* Returns the first witness of `p` whose name `other` lacks, or NULL. */
static const struct key *find_witness_only_in(const struct policy *p, const struct policy *other,
                                              struct bytes *url)
{
    for (size_t i = 0; i < policy_count_witnesses(p); i++) {
        const struct key *k = policy_witness(p, i, url);
        bool              is_in_both = false;
        for (size_t j = 0; j < policy_count_witnesses(other); j++)
            is_in_both |= strcmp(policy_witness(other, j, NULL)->name, k->name) == 0;
        if (!is_in_both) return k;
    }
    return NULL;
}

void continued_members_find(const struct genesis *old, const struct genesis *next,
                            struct continued_members *out)
{
    struct bytes      url = {0};
    const struct key *leaver = find_witness_only_in(old->policy, next->policy, NULL);
    const struct key *newcomer = find_witness_only_in(next->policy, old->policy, &url);
    if (leaver != NULL) memcpy(out->leaver, leaver->name, sizeof out->leaver);
    if (newcomer == NULL || url.n == 0) return;
    if (policy_is_self_signed(old->policy)) find_log_url(next, out);
    for (const struct genesis_row *r = next->rows; r < next->rows + next->rows_n; r++) {
        if (r->until_index != UINT64_MAX || !bytes_eq(r->name, bytes_str(newcomer->name))) continue;
        out->witness = *newcomer;
        out->submission = r->submission;
        if (r->has_receipt) out->receipt = r->receipt;
        (void)snprintf(out->url, sizeof out->url, "%.*s", (int)url.n, (const char *)url.p);
    }
}

/* --- The next policy and genesis -------------------------------------------------------------- */

/* Returns the organisation's row that has no end, or NULL. */
static json_t *find_open_row(const json_t *rows, const char *name)
{
    JSON_EACH(row, rows)
        if (json_member_is(row, "name", name) && json_is_null(json_object_get(row, "until_index")))
            return row;
    return NULL;
}

static json_t *vkey_or_null(const struct key *k)
{
    DEFER(buf_fini) struct buf vkey = {0};
    if (k->public_n == 0) return json_null();
    return key_encode(k, &vkey) == GZ_OK ? json_of_bytes(buf_bytes(&vkey)) : NULL;
}

static enum gz_err admit_court(const struct continued_members *m, uint64_t size,
                               struct policy_roster *r, json_t *rows)
{
    const char              *name = m->witness.name;
    const struct roster_seat seat = {.url = bytes_str(m->url), .witness = m->witness};
    if (policy_roster_find(r, name) != NULL || find_open_row(rows, name) != NULL)
        return refuse_members(name, "已是成员：更换密钥请用 --new-keys");
    if (m->witness.suite != r->log.suite) return refuse_members(name, "的密码套件与账本不同");
    if (bytes_eq(seat.url, r->log_url) || policy_roster_put(r, &seat) != GZ_OK)
        return refuse_members(name, "的地址与另一成员相同，或成员数已达上限");
    return json_append(rows, json_pack("{s:s, s:s, s:o, s:o, s:I, s:n}", "name", name, "role",
                                       "court", "submission", vkey_or_null(&m->submission),
                                       "receipt", vkey_or_null(&m->receipt), "from_index",
                                       (json_int_t)size, "until_index"));
}

static enum gz_err dismiss_witness(const char *name, uint64_t size, struct policy_roster *r,
                                   json_t *rows)
{
    const enum gz_err e = policy_roster_remove(r, name);
    if (e == GZ_LIMIT) return refuse_members(name, "是最后一家共签方：请同时以 --admit 接纳一家");
    if (e != GZ_OK) return refuse_members(name, "不在共签方之中 (no such member)");
    json_t *row = find_open_row(rows, name);
    /* A bank that was its own witness stops cosigning, and goes on submitting. */
    if (row == NULL || json_member_is(row, "role", "bank")) return GZ_OK;
    if (json_member_int(row, "from_index") == (json_int_t)size)
        return refuse_members(name, "不能在退出的同时加入或更换密钥");
    return json_put(row, "until_index", json_integer((json_int_t)size));
}

enum gz_err continued_members_apply(const struct continued_members *m, uint64_t size,
                                    struct buf *policy, json_t *rows)
{
    DEFER(buf_fini) struct buf next = {0};
    struct policy_roster       roster;
    const bool                 has_log_url = m->log_url[0] != 0;
    if (has_log_url && !has_newcomer(m)) return refuse_members("--url", "须与 --admit 同用");
    if (!has_newcomer(m) && m->leaver[0] == 0) return GZ_OK;
    if (policy_roster_decode(buf_bytes(policy), ROSTER_WITNESSED, &roster) != GZ_OK)
        return refuse_members("现行信任策略", "是手工编写的，无法据以增减法院");
    if (has_log_url && roster.n > 0)
        return refuse_members("--url", "只用于首家法院加入：此后账本的地址不能改");
    if (has_log_url) roster.log_url = bytes_str(m->log_url);
    if (has_newcomer(m)) TRY(admit_court(m, size, &roster, rows));
    if (m->leaver[0] != 0) TRY(dismiss_witness(m->leaver, size, &roster, rows));
    TRY(policy_roster_encode(&roster, &next));
    policy->n = 0;
    return buf_add(policy, buf_bytes(&next));
}

void continued_members_print(const struct continued_members *m, const struct genesis *next,
                             FILE *to)
{
    DEFER(json_unref) json_t *vkey = vkey_or_null(&m->witness);
    struct policy_roster      roster;
    if (!has_newcomer(m) && m->leaver[0] == 0) return;
    if (json_is_string(vkey))
        fprintf(to, "  加入  %s  %s  共签公钥 %s\n", m->witness.name, m->url,
                json_string_value(vkey));
    if (m->leaver[0] != 0) fprintf(to, "  退出  %s，其共签密钥停用\n", m->leaver);
    if (policy_roster_decode(next->policy_text, ROSTER_WITNESSED, &roster) != GZ_OK) return;
    fprintf(to, "  此后 %zu 家中 %zu 家共签即为固证；法院从 %.*s 取账本\n", roster.n, roster.quorum,
            (int)roster.log_url.n, (const char *)roster.log_url.p);
}
