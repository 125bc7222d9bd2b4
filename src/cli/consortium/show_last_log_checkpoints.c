/* guzheng ledger heads: shows the last checkpoint that a quorum cosigned, and what each copy of the
 * log contains after it. */
#include <jansson.h>
#include <stdio.h>

#include "base/beijing.h"
#include "cli/consortium/ledger_command.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* --- Building the report on the last checkpoints ---------------------------------------------- */

/* Describes one copy of the evidence log as JSON, including where it diverges from reference_copy.
 * reference_copy holds the last checkpoint that a quorum cosigned, or is NULL if no copy does. */
static json_t *describe_log_copy(const struct log_side *log_copy,
                                 const struct log_side *reference_copy, uint64_t size)
{
    const struct ledger *ledger = chain_ledger(log_copy->chain);
    const uint64_t       common =
        reference_copy == NULL ? 0 : log_side_common(log_copy, reference_copy, size);
    json_t *beyond = reference_copy == NULL ? json_null() : json_object();
    for (size_t i = 0; reference_copy != NULL && i < ledger_count_orgs(ledger); i++) {
        const struct bytes org = ledger_org_name(ledger, (uint16_t)i);
        struct side_share  share;
        if (log_side_share(log_copy, org, common, &share) == GZ_OK && share.entries > 0)
            (void)json_object_setn_new(beyond, (const char *)org.p, org.n,
                                       json_integer((json_int_t)share.entries));
    }
    return json_pack("{s:s, s:I, s:b, s:o, s:o}", "folder", log_copy->folder, "size",
                     (json_int_t)chain_size(log_copy->chain), "has_head", common == size, "common",
                     reference_copy == NULL ? json_null() : json_integer((json_int_t)common),
                     "beyond", beyond);
}

static json_t *court_checkpoint_json(const struct log_sides             *s,
                                     const struct court_last_checkpoint *court)
{
    const bool             answers = court->url[0] != 0;
    const struct log_side *side = answers ? log_sides_find(s, &court->last_cosigned) : NULL;
    return json_pack("{s:s, s:o, s:s?}", "name", court->key->name, "size",
                     answers ? json_integer((json_int_t)court->last_cosigned.size) : json_null(),
                     "folder", side == NULL ? NULL : side->folder);
}

static json_t *last_checkpoints_json(const struct log_sides *s, const struct quorum_head *head)
{
    DEFER(buf_fini) struct buf root = {0};
    const struct checkpoint   *c = &head->checkpoint;
    const struct log_side     *with = log_sides_find(s, c);
    char                       time[TIME_TEXT_SIZE];
    if (base64_add(BASE64_STD_PADDED, BYTES_OF(c->root.b), &root) != GZ_OK) return NULL;
    json_t *sides = json_array(), *courts = json_array();
    for (size_t i = 0; i < s->n; i++)
        (void)json_array_append_new(sides, describe_log_copy(&s->sides[i], with, c->size));
    for (size_t i = 0; i < s->courts_n; i++)
        (void)json_array_append_new(courts, court_checkpoint_json(s, &s->courts[i]));
    return json_pack("{s:I, s:s%, s:s, s:o, s:o}", "size", (json_int_t)c->size, "root",
                     (const char *)root.p, root.n, "quorum_time",
                     time_encode((struct time){(int64_t)head->time, 0}, BEIJING_MINUTES, time),
                     "sides", sides, "courts", courts);
}

/* --- Printing the report on the last checkpoints ---------------------------------------------- */

static void print_log_copy_status(const json_t *log_copy)
{
    const json_int_t size = json_member_int(log_copy, "size"),
                     common = json_member_int(log_copy, "common");
    const char      *org;
    json_t          *n;
    printf("  %s  共 %lld 条，", json_member_str(log_copy, "folder"), size);
    if (json_is_null(json_object_get(log_copy, "common"))) fputs("不含该检查点", stdout);
    else if (json_member_bool(log_copy, "has_head"))
        printf("含该检查点，其后 %lld 条", size - common);
    else if (size == common) fputs("尚未写至该检查点", stdout);
    else printf("前 %lld 条相同，其后 %lld 条为不一致的历史", common, size - common);
    json_object_foreach(json_object_get(log_copy, "beyond"), org, n)
        printf("；%s %lld 条", org, json_integer_value(n));
    putchar('\n');
}

static void print_court_checkpoint(const json_t *court)
{
    const char *name = json_member_str(court, "name"), *folder = json_member_str(court, "folder");
    if (json_is_null(json_object_get(court, "size")))
        printf("  %s  无响应：请向其核对最后共签的位置\n", name);
    else
        printf("  %s  共签至第 %lld 条，%s%s\n", name, json_member_int(court, "size"),
               folder[0] == 0 ? "所给目录中均不存在" : "见于 ", folder);
}

static void print_last_checkpoints(const struct ledger_options *o, const json_t *report,
                                   bool has_copy_with_checkpoint)
{
    printf("达到门限的最后一个检查点：%lld 条，根哈希 %s，%s于 %s\n",
           json_member_int(report, "size"), json_member_str(report, "root"),
           json_array_size(json_object_get(report, "courts")) == 0 ? "本行自行签署" : "共签",
           json_member_str(report, "quorum_time"));
    JSON_EACH(one, json_object_get(report, "sides")) print_log_copy_status(one);
    JSON_EACH(one, json_object_get(report, "courts")) print_court_checkpoint(one);
    if (!has_copy_with_checkpoint) {
        puts("请再给出另一银行副本的 log，或已共签该检查点的法院的副本");
        return;
    }
    fputs("各方核对无误后，银行和其后有条目的机构各执行 guzheng ledger new-keys，然后\n"
          "  guzheng init-chain",
          stdout);
    for (size_t i = 0; i < o->arguments_n; i++) printf(" --continues %s", o->arguments[i]);
    printf(" --genesis %s --at %lld --new-keys 公钥文件 --folder C\n", o->genesis,
           json_member_int(report, "size"));
}

enum gz_err ledger_show_last_checkpoints(const struct ledger_options *o)
{
    DEFER(log_sides_fini) struct log_sides     sides = {0};
    DEFER(quorum_head_fini) struct quorum_head head = {0};
    TRY(log_sides_open(o->genesis, (const char *const *)o->arguments, o->arguments_n, &sides));
    enum gz_err e = log_sides_ask_courts(&sides);
    if (e == GZ_OK) e = log_sides_last_head(&sides, &head);
    if (e != GZ_OK || head.checkpoint.size == 0) {
        fprintf(stderr, "guzheng ledger: %s\n",
                e != GZ_OK ? error_text(e) : "尚无检查点达到门限 (no head has a quorum)");
        return e != GZ_OK ? e : GZ_MISSING;
    }
    DEFER(json_unref) json_t *found = last_checkpoints_json(&sides, &head);
    if (found == NULL) return GZ_MEMORY;
    if (o->as_json)
        return json_dumpf(found, stdout, JSON_INDENT(1)) == 0 && puts("") >= 0 ? GZ_OK : GZ_IO;
    print_last_checkpoints(o, found, log_sides_find(&sides, &head.checkpoint) != NULL);
    return GZ_OK;
}
