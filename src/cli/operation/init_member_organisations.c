#include "cli/operation/init_member_organisations.h"

#include <stdio.h>

#include "base/beijing.h"
#include "base/text.h"
#include "cli/init_address.h"
#include "core/self_signed.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_roster.h"
#include "process/process.h"

enum { COURTS_DECLARED = 3 };

void init_members_fini(struct init_member_organisations *m)
{
    json_decref(m->list);
    buf_fini(&m->policy);
    buf_fini(&m->genesis);
}

static bool uses_only_characters(const char *text, const char *allowed, size_t max)
{
    const size_t n = strlen(text);
    return n > 0 && n <= max && strspn(text, allowed) == n && strchr(".-/", text[0]) == NULL;
}

bool init_is_organisation_name(const char *name)
{
    return uses_only_characters(name, "abcdefghijklmnopqrstuvwxyz0123456789.-", INIT_NAME_MAX);
}

bool init_is_valid_chain_name(const char *origin)
{
    return uses_only_characters(origin, "abcdefghijklmnopqrstuvwxyz0123456789.-/",
                                GENESIS_ORIGIN_MAX);
}

static const char *member_organisation_name(const json_t *member)
{
    return json_member_str(member, "organisation");
}

static bool is_member_a_bank(const json_t *member)
{
    return json_member_is(member, "role", "bank");
}

static bool member_runs_court_platform(const json_t *member)
{
    return json_object_get(member, "platform") != NULL;
}

/* --- Validating one member organisation's description file ------------------------------------ */

static bool has_valid_public_key(const json_t *member, enum key_purpose purpose)
{
    struct key key;
    return key_decode(json_member_bytes(member, process_purpose_word(purpose)), &key) == GZ_OK &&
           key.purpose == purpose && json_member_is(member, "suite", suite_name(key.suite)) &&
           json_member_is(member, purpose == KEY_LOG ? "origin" : "organisation", key.name);
}

/* Returns the name of the first invalid field in a member organisation's description, or NULL. The
 * check matters because the fields go into the other members' configurations. */
static const char *find_invalid_member_field(const json_t *member)
{
    struct init_address at;
    const bool signs_requests = is_member_a_bank(member) || member_runs_court_platform(member);
    if (!is_member_a_bank(member) && !json_member_is(member, "role", "court")) return "role";
    if (!init_is_organisation_name(member_organisation_name(member))) return "organisation";
    if (!init_address_decode(json_member_str(member, "url"), &at) || at.way == INIT_TLS)
        return "url";
    if (member_runs_court_platform(member) &&
        (is_member_a_bank(member) ||
         !init_address_decode(json_member_str(member, "platform"), &at)))
        return "platform";
    if (is_member_a_bank(member) && !init_is_valid_chain_name(json_member_str(member, "origin")))
        return "origin";
    if (is_member_a_bank(member) ? !has_valid_public_key(member, KEY_LOG)
                                 : !has_valid_public_key(member, KEY_WITNESS))
        return is_member_a_bank(member) ? "log" : "witness";
    if (!has_valid_public_key(member, KEY_SUBMISSION)) return "submission";
    if (signs_requests && !has_valid_public_key(member, KEY_RECEIPT)) return "receipt";
    return signs_requests && !has_valid_public_key(member, KEY_HTTP) ? "http" : NULL;
}

/* Returns why two organisations cannot both be members of the same log, or NULL if they can. */
static const char *describe_member_conflict(const json_t *a, const json_t *b)
{
    if (json_member_is(a, "organisation", member_organisation_name(b)))
        return "同名：每家机构只能提供一个文件";
    if (json_member_is(a, "url", json_member_str(b, "url"))) return "的地址 (--url) 相同";
    if (!json_member_is(a, "suite", json_member_str(b, "suite")))
        return "的密码套件 (--suite) 不同";
    if (is_member_a_bank(a) && is_member_a_bank(b)) return "均为银行：一部账本只能有一家银行";
    return member_runs_court_platform(a) && member_runs_court_platform(b)
               ? "均带 --platform：受理平台只能有一个"
               : NULL;
}

static bool member_sorts_before(const json_t *a, const json_t *b)
{
    return is_member_a_bank(a) || (!is_member_a_bank(b) && strcmp(member_organisation_name(a),
                                                                  member_organisation_name(b)) < 0);
}

static enum gz_err validate_and_add_member(struct init_transaction *r, const char *file,
                                           json_t *member, struct init_member_organisations *m)
{
    if (!json_member_is(member, "type", INIT_MEMBER_TYPE))
        return init_print_error(r,
                                "%s 不是 init-bank 或 init-court 写出的机构说明；init-node 的 "
                                "member.json 用于联盟链，不带 --witnessed",
                                file);
    const char *defect = find_invalid_member_field(member);
    if (defect != NULL)
        return init_print_error(r, "%s 中的 %s 缺少或被改动：请向该机构重新取得", file, defect);
    const json_t *other;
    size_t        i, place = 0;
    json_array_foreach(m->list, i, other) {
        const char *conflict = describe_member_conflict(other, member);
        if (conflict != NULL)
            return init_print_error(r, "%s：%s 与 %s %s", file, member_organisation_name(member),
                                    member_organisation_name(other), conflict);
        place += member_sorts_before(other, member);
    }
    if (i == INIT_MEMBERS_MAX) return init_print_error(r, "至多 %d 家机构", INIT_MEMBERS_MAX);
    if (json_array_insert(m->list, place, member) != 0) return GZ_MEMORY;
    if (is_member_a_bank(member)) m->bank = member;
    if (member_runs_court_platform(member)) m->platform = member;
    return GZ_OK;
}

/* --- Building the genesis file and the policy (trusted keys and quorum) ----------------------- */

static size_t count_courts(const struct init_member_organisations *m)
{
    return json_array_size(m->list) - 1;
}

static size_t court_quorum_size(const struct init_member_organisations *m)
{
    return policy_roster_quorum(ROSTER_WITNESSED, count_courts(m));
}

/* Only a bank that starts alone describes itself with a full name. */
static const char *bank_full_name(const struct init_member_organisations *m)
{
    return json_member_str(m->bank, "full_name");
}

static enum gz_err build_trust_policy_text(struct init_member_organisations *m)
{
    struct buf *out = &m->policy;
    TRY(buf_addf(out, "log %s %s\n", json_member_str(m->bank, "log"),
                 json_member_str(m->bank, "url")));
    if (count_courts(m) == 0) return buf_addf(out, "self %s\n", bank_full_name(m));
    for (size_t i = 1; i <= count_courts(m); i++) {
        const json_t *court = json_array_get(m->list, i);
        TRY(buf_addf(out, "witness %s %s %s\n", member_organisation_name(court),
                     json_member_str(court, "witness"), json_member_str(court, "url")));
    }
    TRY(buf_addf(out, "group courts %zu", court_quorum_size(m)));
    for (size_t i = 1; i <= count_courts(m); i++)
        TRY(buf_addf(out, " %s", member_organisation_name(json_array_get(m->list, i))));
    return buf_add_str(out, "\nquorum courts\n");
}

static json_t *genesis_organisations_json(const struct init_member_organisations *m)
{
    json_t *rows = json_array();
    JSON_EACH(member, m->list) {
        json_t *row = json_pack(
            "{s:s, s:s, s:s, s:O?, s:i, s:n}", "name", member_organisation_name(member), "role",
            json_member_str(member, "role"), "submission", json_member_str(member, "submission"),
            "receipt", json_object_get(member, "receipt"), "from_index", 0, "until_index");
        if (json_array_append_new(rows, row) == 0) continue;
        json_decref(rows);
        return NULL;
    }
    return rows;
}

static enum gz_err validate_genesis_file(struct init_transaction *r, struct bytes genesis_bytes)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct genesis             genesis;
    const char                *why = "";
    const size_t               size = genesis_arena_size(genesis_bytes.n);
    TRY(buf_reserve(&memory, size));
    struct arena arena = {memory.p, 0, size};
    if (genesis_decode(genesis_bytes, &arena, &genesis, &why) == GZ_OK) return GZ_OK;
    return init_print_error(r, "无法由这些机构说明生成创世文件：%s", why);
}

static enum gz_err build_genesis_file(struct init_transaction *r, const char *created_at,
                                      struct init_member_organisations *m)
{
    if (m->bank == NULL) return init_print_error(r, "其中缺少银行：还须给出 init-bank 写出的文件");
    if (count_courts(m) == 0 && bank_full_name(m)[0] == 0)
        return init_print_error(r, "其中缺少法院：还须给出 init-court 写出的文件；"
                                   "尚无法院加入的，请改用 guzheng start");
    if (strchr(bank_full_name(m), '\n') != NULL)
        return init_print_error(r, "银行全称不能换行：请写在一行内");
    TRY(build_trust_policy_text(m));
    DEFER(json_unref) json_t *genesis =
        json_pack("{s:s, s:s, s:s, s:s, s:o, s:s%, s:n}", "type", "guzheng/genesis/v1", "origin",
                  json_member_str(m->bank, "origin"), "suite", json_member_str(m->bank, "suite"),
                  "created_at", created_at, "organisations", genesis_organisations_json(m),
                  "policy", (const char *)m->policy.p, m->policy.n, "continues");
    TRY(init_serialise_json(genesis, &m->genesis));
    return validate_genesis_file(r, buf_bytes(&m->genesis));
}

/* --- Building and reading the genesis, policy and member list that all members share ---------- */

enum gz_err init_members_from_files(struct init_transaction *r, char **files, size_t n,
                                    struct init_member_organisations *out)
{
    char now[TIME_TEXT_SIZE];
    out->list = json_array();
    for (size_t i = 0; i < n; i++) {
        DEFER(json_unref) json_t *member = NULL;
        TRY(init_read_json(r, NULL, files[i], &member));
        TRY(validate_and_add_member(r, files[i], member, out));
    }
    return build_genesis_file(r, time_encode(clock_now(), BEIJING_MINUTES, now), out);
}

enum gz_err init_write_members_policy_and_genesis(struct init_transaction                *r,
                                                  const struct init_member_organisations *m,
                                                  const char                             *folder)
{
    TRY(init_write_json(r, folder, "members.json", m->list));
    TRY(init_write_file(r, folder, "policy", buf_bytes(&m->policy)));
    return init_write_file(r, folder, "genesis.json", buf_bytes(&m->genesis));
}

static enum gz_err check_file_matches_expected(struct init_transaction *r, const char *folder,
                                               const char *name, const struct buf *expected)
{
    DEFER(buf_fini) struct buf there = {0};
    TRY(init_read_file(r, folder, name, &there));
    if (bytes_eq(buf_bytes(&there), buf_bytes(expected))) return GZ_OK;
    return init_print_error(
        r, "%s/%s 与同一目录的 members.json 不一致：有文件被改动，请重新取得整个目录", folder,
        name);
}

static enum gz_err check_own_organisation_is_in_member_list(
    struct init_transaction *r, const struct init_member_organisations *m,
    const json_t *own_description)
{
    JSON_EACH(member, m->list) {
        if (json_equal(member, own_description)) return GZ_OK;
        if (json_member_is(member, "organisation", member_organisation_name(own_description)))
            return init_print_error(r,
                                    "共同目录中 %s 名下的密钥或地址不是本机的："
                                    "请重新提交本机的 %s.json 并重新汇总 (not this machine's keys)",
                                    member_organisation_name(own_description),
                                    member_organisation_name(own_description));
    }
    return init_print_error(r, "共同目录中缺少本机构 %s：汇总时须给出 %s.json",
                            member_organisation_name(own_description),
                            member_organisation_name(own_description));
}

enum gz_err init_read_members_policy_and_genesis(struct init_transaction *r, const char *folder,
                                                 const json_t                     *own_description,
                                                 struct init_member_organisations *out)
{
    DEFER(json_unref) json_t *list = NULL, *genesis = NULL;
    out->list = json_array();
    TRY(init_read_json(r, folder, "members.json", &list));
    TRY(init_read_json(r, folder, "genesis.json", &genesis));
    JSON_EACH(member, list) TRY(validate_and_add_member(r, "members.json", member, out));
    TRY(check_own_organisation_is_in_member_list(r, out, own_description));
    TRY(build_genesis_file(r, json_member_str(genesis, "created_at"), out));
    TRY(check_file_matches_expected(r, folder, "genesis.json", &out->genesis));
    return check_file_matches_expected(r, folder, "policy", &out->policy);
}

enum gz_err init_members_check_private_keys(struct init_transaction *r,
                                            const json_t *own_description, const char *folder,
                                            const enum key_purpose *purposes, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        DEFER(signer_free) struct signer *signer = NULL;
        const char                       *word = process_purpose_word(purposes[i]);
        char                              path[INIT_PATH_SIZE];
        struct key                        key;
        TRY(key_decode(json_member_bytes(own_description, word), &key));
        (void)snprintf(path, sizeof path, "%s/%s.pem", folder, word);
        const enum gz_err e =
            signer_open(path, key.suite, key.purpose, bytes_str(key.name), &signer);
        if (e == GZ_DENIED)
            return init_print_error(r, "私钥 %s 须属于本用户，权限 0600：请以第一步的用户执行",
                                    path);
        if (e != GZ_OK || memcmp(signer_key(signer)->public_key, key.public_key, key.public_n) != 0)
            return init_print_error(r, "私钥 %s 缺失，或不是第一步生成的私钥：请放回原私钥", path);
    }
    return GZ_OK;
}

/* --- Printing the members and the shared files' hashes ---------------------------------------- */

static void print_hash_of_shared_setup_file(const struct init_member_organisations *m,
                                            const char *name, const struct buf *content)
{
    char              hex[2 * HASH_SIZE + 1];
    const bool        is_gm = json_member_is(m->bank, "suite", suite_name(SUITE_GM));
    const struct hash hash = hash_of(is_gm ? SUITE_GM : SUITE_INTL, buf_bytes(content));
    text_to_hex(BYTES_OF(hash.b), hex);
    printf("  H(%s) = %s\n", name, hex);
}

void init_members_print_with_hashes(const struct init_member_organisations *m)
{
    DEFER(buf_fini) struct buf list = {0};
    if (count_courts(m) == 0) {
        printf("账本 %s：" SELF_SIGNED_LABEL "\n", json_member_str(m->bank, "origin"));
        return;
    }
    printf("账本 %s：%zu 家法院中 %zu 家共签即为固证\n", json_member_str(m->bank, "origin"),
           count_courts(m), court_quorum_size(m));
    JSON_EACH(member, m->list)
        printf("  %s  %s  %s%s%s\n", is_member_a_bank(member) ? "银行" : "法院",
               member_organisation_name(member), json_member_str(member, "url"),
               member_runs_court_platform(member) ? "  受理平台 " : "",
               json_member_str(member, "platform"));
    if (count_courts(m) != COURTS_DECLARED)
        printf("  注意：与申报的构成（银行一家、法院三家）不同，须办理变更%s\n",
               count_courts(m) < COURTS_DECLARED ? "；任何一家法院停机均无法固证" : "");
    if (m->platform == NULL) printf("  注意：没有法院带 --platform，银行不能在线提交诉讼\n");
    /* The members compare these hashes to confirm that they have the same files. members.json needs
     * its own hash, because only it holds the request-signing keys and the court platform's
     * address. */
    print_hash_of_shared_setup_file(m, "genesis.json", &m->genesis);
    if (init_serialise_json(m->list, &list) == GZ_OK)
        print_hash_of_shared_setup_file(m, "members.json", &list);
    printf("  请各方当面或以其他可靠途径核对这两个摘要 (compare both digests out of band)\n");
}
