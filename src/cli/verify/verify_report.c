#include "cli/verify/verify_report.h"

#include <stdlib.h>
#include <string.h>

#include "app/verify/known_kinds.h"
#include "app/verify/report_fixing.h"
#include "base/text.h"
#include "core/base64.h"
#include "core/json.h"
#include "core/self_signed.h"
#include "document/read_fields.h"
#include "host/json_ref.h"

enum verify_result verified_result(const struct verified *v)
{
    return v->set_reason != NULL || v->uncompared != NULL ? VERIFY_INVALID : v->report.result;
}

unsigned verified_check(const struct verified *v)
{
    if (v->set_reason != NULL) return CHECK_SET;
    return v->uncompared != NULL ? CHECK_FILES : v->report.check;
}

const char *verified_reason(const struct verified *v)
{
    if (v->set_reason != NULL) return v->set_reason;
    return v->uncompared != NULL ? v->uncompared : v->report.reason;
}

bool verified_is_sound(const struct verified *v)
{
    return v->set_reason == NULL && v->report.result != VERIFY_INVALID;
}

bool verified_lacks_only_witness(const struct verified *v)
{
    return verified_result(v) == VERIFY_INCOMPLETE && verify_lacks_only_witness(&v->report);
}

bool verified_is_uncompared(const struct verified *v)
{
    return v->set_reason == NULL && v->uncompared != NULL;
}

bool verified_is_corrected(const struct verified *v)
{
    return v->is_corrected || v->corrections_n > 0;
}

bool verified_lacks_correction(const struct verified *v)
{
    for (size_t i = 0; i < v->corrections_n; i++)
        if (v->corrections[i].index == v->corrected_by) return false;
    return v->is_corrected;
}

const struct disclosure *verified_corrected(const struct verified *v, const struct correction *c)
{
    const struct verify_report *r = &v->report;
    const struct bytes          field = bytes_str(c->field == NULL ? "" : c->field);
    for (size_t i = 0; field.n > 0 && i < r->disclosures_n; i++)
        if (bytes_eq(r->disclosures[i].name, field) ||
            bytes_eq(field_label(r->entry.kind, r->disclosures[i].name), field))
            return &r->disclosures[i];
    return NULL;
}

/* --- pieces ----------------------------------------------------------------------------------- */

static const char *pick(enum lang lang, const char *zh, const char *en)
{
    return lang == LANG_ZH ? zh : en;
}

static void print_c(FILE *out, const char *s)
{
    text_print(out, bytes_str(s));
}

/* A JSON string's body, unescaped. */
static void print_body(FILE *out, struct bytes body)
{
    DEFER(buf_fini) struct buf plain = {0};
    if (buf_reserve(&plain, body.n + 1) != GZ_OK) return text_print(out, body);
    plain.n = json_unescape(body, plain.p);
    text_print(out, buf_bytes(&plain));
}

/* A string without its quotes; any other value as its JSON bytes. */
static void print_value(FILE *out, struct bytes value)
{
    struct json  j;
    struct bytes body;
    if (json_init(&j, value) == GZ_OK && json_peek(&j) == '"' &&
        json_string_raw(&j, &body) == GZ_OK)
        print_body(out, body);
    else text_print(out, value);
}

/* What a scan said: a line each, set in further than any field. */
static void print_rows(FILE *out, enum lang lang, json_t *rows)
{
    const char   *name;
    const json_t *text;
    json_object_foreach(rows, name, text) {
        fputs("\n      ", out);
        print_c(out, name);
        fputs(pick(lang, "：", ": "), out);
        print_c(out, json_string_value(text));
    }
}

static void print_disclosure(FILE *out, enum lang lang, const struct verified *v,
                             const struct disclosure *d)
{
    DEFER(json_unref) json_t *rows = read_fields_disclosed(v->report.entry.kind, d->name, d->value);
    if (rows != NULL) print_rows(out, lang, rows);
    else print_value(out, d->value);
}

static void print_hex(FILE *out, struct hash h)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(h.b), hex);
    fputs(hex, out);
}

/* "2026-03-05 10:30:02（北京时间）" */
static void print_time(FILE *out, enum lang lang, uint64_t unix_s)
{
    char text[TIME_TEXT_SIZE];
    if (unix_s > TIME_SHOWN_MAX) {
        fprintf(out, "Unix %llu", (unsigned long long)unix_s);
        return;
    }
    time_encode((struct time){(int64_t)unix_s, 0}, BEIJING_MINUTES, text);
    fprintf(out, "%.10s %.8s%s", text, text + 11, pick(lang, "（北京时间）", " +08:00"));
}

/* A time of the cosignatures, never before the record was received. */
static void print_cosigned(FILE *out, enum lang lang, const struct verify_report *r, uint64_t time)
{
    print_time(out, lang, verify_time_shown(r, time));
}

/* Courts' clocks tell whole seconds: less than one is not told, negative only where they differ. */
static void print_lag(FILE *out, enum lang lang, int64_t ms)
{
    enum { MS_PER_S = 1000, MS_PER_DAY = 24 * 3600 * MS_PER_S };
    const bool     is_before = ms <= -MS_PER_S;
    const uint64_t size = is_before ? -(uint64_t)ms : (uint64_t)ms;
    if (!is_before && ms < MS_PER_S) {
        fputs(pick(lang, "不足 1 秒", "under 1 s"), out);
        return;
    }
    fprintf(out, "%s%llu %s", is_before ? "-" : "", (unsigned long long)(size / MS_PER_S),
            pick(lang, "秒", "s"));
    if (size >= MS_PER_DAY)
        fprintf(out, pick(lang, "（约 %llu 天）", " (about %llu days)"),
                (unsigned long long)(size / MS_PER_DAY));
}

/* "合同金额 amount": what people call it, and its name in the certificate. */
static void print_named(FILE *out, enum lang lang, struct bytes label, struct bytes name)
{
    if (lang == LANG_ZH && label.n > 0) {
        text_print(out, label);
        fputc(' ', out);
    }
    text_print(out, name);
}

/* --- sections --------------------------------------------------------------------------------- */

static void print_label(FILE *out, enum lang lang, const struct verified *v, struct bytes name)
{
    print_named(out, lang, field_label(v->report.entry.kind, name), name);
}

/* Which value, or which file, the failed check is about. */
static void print_culprits(FILE *out, enum lang lang, const struct verified *v)
{
    const char *head = pick(lang, "：", ": ");
    for (size_t i = 0; v->report.check == 2 && i < v->report.altered_n; i++) {
        fputs(i == 0 ? head : pick(lang, "、", ", "), out);
        print_label(out, lang, v, v->report.altered[i].name);
    }
    for (size_t i = 0; verified_check(v) == CHECK_FILES && i < v->originals_n; i++) {
        if (!verified_is_stray(v, i)) continue;
        fputs(head, out);
        text_print_path(out, v->original_paths[i]);
        head = pick(lang, "、", ", ");
    }
}

/* What to give or do next, by the first check that lacks something. */
static const char *next_of_incomplete(enum lang lang, const struct verify_report *r)
{
    if (r->outcomes[2] == OUTCOME_INCOMPLETE)
        return pick(
            lang, "请把证书所列的原件一并给出，或给出装有证书和原件的文件夹，重新核验",
            "give the originals listed below too, or the folder that holds them, and verify "
            "again");
    if (verify_stated_time(r) != 0)
        return pick(lang, "已有法院加入的，请向该行索取重新出具的证书",
                    "if a court has joined, ask the bank for a new certificate");
    if (r->outcomes[4] == OUTCOME_INCOMPLETE)
        return pick(lang, "请向任一节点索取带一致性证明的证书，重新核验",
                    "ask any node for the certificate with a consistency proof, and verify again");
    return pick(lang,
                "证书本身核验无误。请核对 --node 的地址和网络后重试，或改用另一家法院的节点；"
                "不加 --node 也能核验",
                "the certificate itself is sound: check the address of --node and the network, ask "
                "another court's node, or verify without --node");
}

static void print_valid(FILE *out, enum lang lang, const struct verified *v)
{
    if (verified_is_corrected(v)) fputs(pick(lang, "，但已被更正", ", but corrected later"), out);
    fputs(pick(lang, "。本记录不晚于 ", ". This record existed not later than "), out);
    print_cosigned(out, lang, &v->report, v->report.proven_time);
    fputs(pick(lang, " 已存证，此后未被改动。\n", " and was not altered since.\n"), out);
}

static void print_self_signed(FILE *out, enum lang lang, const struct verified *v)
{
    const struct verify_report *r = &v->report;
    fputs(pick(lang, "核验结论：" SELF_SIGNED_LABEL "。\n证书与 ",
               "Verdict: recorded by the bank itself, and witnessed by no third party.\n"
               "The certificate agrees with the log that "),
          out);
    text_print(out, policy_self_signer(r->version->policy));
    fputs(pick(lang, " 自行签署的账本一致。该行自称于 ", " has signed itself. It states the time "),
          out);
    print_cosigned(out, lang, r, verify_stated_time(r));
    fputs(
        pick(lang,
             " 存证。\n密钥由该行自己掌握，本核验不能证明这一时间，也不能排除该行事后重新制作。\n",
             ".\nThe bank holds the key, so this neither proves that time nor rules out that the "
             "bank made the record anew.\n"),
        out);
    if (v->timestamps.n > 0)
        fputs(
            pick(lang, "另附时间戳，已通过核验：本记录不晚于下列时间戳的时间已存在。\n",
                 "A time stamp holds: the record existed not later than the stamp's time below.\n"),
            out);
    else if (r->timestamps_n > 0)
        fputs(pick(lang, "另附时间戳，尚未核验：请以 --tsa 给出时间戳机构的证书。\n",
                   "A time stamp is attached but not checked: give its authority with --tsa.\n"),
              out);
    if (r->version->closed != POLICY_OPEN)
        fprintf(out, pick(lang, "下一步：%s。\n", "Next: %s.\n"), next_of_incomplete(lang, r));
}

/* Nothing speaks against the certificate, and nothing is known of the file. */
static void print_uncompared(FILE *out, enum lang lang, const struct verified *v)
{
    fprintf(out, "%s%s", pick(lang, "核验结论：没有核对。", "Verdict: not compared, since "),
            wording_reason(lang, v->uncompared));
    print_culprits(out, lang, v);
    fprintf(out, "%s%s%s",
            pick(lang, "。\n证书本身核验无误，但不能证明所给文件。\n下一步：",
                 ".\nThe certificate itself is sound, but says nothing of that file.\nNext: "),
            wording_remedy(lang, v->uncompared), pick(lang, "。\n", ".\n"));
}

static void print_verdict(FILE *out, enum lang lang, const struct verified *v)
{
    const enum verify_result result = verified_result(v);
    const unsigned           check = verified_check(v);
    if (verified_is_uncompared(v)) return print_uncompared(out, lang, v);
    if (verified_lacks_only_witness(v)) return print_self_signed(out, lang, v);
    fprintf(out, "%s%s", pick(lang, "核验结论：", "Verdict: "), wording_result(lang, result));
    if (result == VERIFY_VALID) return print_valid(out, lang, v);
    if (result == VERIFY_INCOMPLETE)
        fputs(pick(lang, "。未发现矛盾，但缺少材料：", ". Nothing contradicts, but: "), out);
    else
        fprintf(out, pick(lang, "。第 %u 项（%s）不通过：", ". Check %u (%s) failed: "), check,
                wording_check(lang, check));
    fputs(wording_reason(lang, verified_reason(v)), out);
    if (v->set_reason == NULL) print_culprits(out, lang, v);
    fprintf(out, "%s%s%s%s", pick(lang, "。\n", ".\n"), pick(lang, "下一步：", "Next: "),
            result == VERIFY_INVALID ? wording_next_step(lang, check)
                                     : next_of_incomplete(lang, &v->report),
            pick(lang, "。\n", ".\n"));
}

/* Of a file that cannot be judged as it was given: why, and what to do; there is nothing else. */
static void print_unjudged(FILE *out, enum lang lang, const struct verified *v)
{
    fputs(pick(lang, "不能核验 ", "Cannot be verified: "), out);
    text_print_path(out, v->path);
    fprintf(out, "%s%s%s", pick(lang, "：", ": "), wording_reason(lang, v->report.reason),
            pick(lang, "。\n", ".\n"));
    fprintf(out, "%s%s%s", pick(lang, "下一步：", "Next: "), wording_remedy(lang, v->report.reason),
            pick(lang, "。\n", ".\n"));
}

/* Files that do no harm, but of which the certificate says nothing. */
static void print_strays(FILE *out, enum lang lang, const struct verified *v)
{
    if (v->report.result == VERIFY_INVALID || v->uncompared != NULL) return;
    for (size_t i = 0; i < v->originals_n; i++) {
        if (!verified_is_stray(v, i)) continue;
        fputs(pick(lang, "提示：", "Note: "), out);
        text_print_path(out, v->original_paths[i]);
        fputs(pick(lang, " 不属于该证书，未核对\n",
                   " belongs to no value of the certificate, and was not verified\n"),
              out);
    }
}

static struct bytes disclosed_value(const struct verify_report *r, const char *name)
{
    for (size_t i = 0; i < r->disclosures_n; i++)
        if (bytes_eq(r->disclosures[i].name, bytes_str(name))) return r->disclosures[i].value;
    return (struct bytes){0};
}

/* The file is the one that was fixed, and yet it was not what had been signed. */
static bool has_bad_signature(const struct verified *v)
{
    const struct bytes result = disclosed_value(&v->report, "signature.result");
    return verified_is_sound(v) && (bytes_eq(result, BYTES_LIT("\"有效但其后被改动\"")) ||
                                    bytes_eq(result, BYTES_LIT("\"无效\"")));
}

static void print_bad_signature(FILE *out, enum lang lang, const struct verified *v)
{
    const struct bytes detail = disclosed_value(&v->report, "signature.detail");
    if (!has_bad_signature(v)) return;
    fputs(pick(lang, "注意：存证时，文件中的电子签名已存在问题。",
               "Note: when the file was fixed, something was already wrong with the electronic "
               "signature in it. "),
          out);
    if (detail.n > 0) print_value(out, detail);
    fputc('\n', out);
}

static void print_entry(FILE *out, enum lang lang, const struct verify_report *r)
{
    char fingerprint[2 * HASH_SIZE];
    if (!r->has_entry) return;
    const size_t n = base64_encoded_size(BASE64_URL_BARE, HASH_SIZE);
    base64_encode(BASE64_URL_BARE, BYTES_OF(r->fingerprint.b), fingerprint);
    fputs(pick(lang, "\n存证记录\n  证据编号  ", "\nRecord\n  id          "), out);
    text_print(out, r->entry.id);
    fputs(pick(lang, "\n  提交机构  ", "\n  org         "), out);
    text_print(out, r->entry.org);
    fputs(pick(lang, "\n  类别      ", "\n  kind        "), out);
    print_named(out, lang, kind_label(r->entry.kind), r->entry.kind);
    fputs(pick(lang, "\n  事项      ", "\n  matter      "), out);
    text_print(out, r->entry.matter);
    fprintf(out, pick(lang, "，其中第 %llu 条", ", number %llu of it"),
            (unsigned long long)r->entry.seq);
    if (r->entry.supersedes.n > 0) {
        fputs(pick(lang, "\n  更正      ", "\n  corrects    "), out);
        text_print(out, r->entry.supersedes);
    }
    fprintf(out, "%s%.*s\n", pick(lang, "\n  哈希值    ", "\n  fingerprint "), (int)n, fingerprint);
    if (r->outcomes[3] != OUTCOME_PASSED || r->checkpoint.size == 0) return;
    const char *place = verify_stated_time(r) != 0 ? "  账本位置  " : "  链上位置  ";
    fputs(pick(lang, place, "  position    "), out);
    text_print(out, r->checkpoint.origin);
    fprintf(out, pick(lang, "，第 %llu 号（自 0 起，账本共 %llu 条）\n", ", index %llu of %llu\n"),
            (unsigned long long)r->index, (unsigned long long)r->checkpoint.size);
}

static bool is_given(const struct verified *v, const struct disclosed_file *f, const char **path)
{
    for (size_t i = 0; i < v->originals_n; i++)
        if (v->originals[i].size == f->size && hash_eq(v->originals[i].sm3, f->sm3) &&
            hash_eq(v->originals[i].sha256, f->sha256)) {
            *path = v->original_paths[i];
            return true;
        }
    return false;
}

static void print_file(FILE *out, enum lang lang, const struct verified *v,
                       const struct disclosed_file *f)
{
    const char *path = NULL;
    const bool  reached = v->report.outcomes[2] != OUTCOME_NOT_REACHED;
    print_body(out, f->name);
    fprintf(out, pick(lang, "（%llu 字节，", " (%llu bytes, "), (unsigned long long)f->size);
    print_body(out, f->media_type);
    fputs(pick(lang, "）\n      SM3     ", ")\n      SM3     "), out);
    print_hex(out, f->sm3);
    fputs("\n      SHA-256 ", out);
    print_hex(out, f->sha256);
    fputs(pick(lang, "\n      原件    ", "\n      given   "), out);
    if (is_given(v, f, &path)) {
        fputs(pick(lang, "一致：", "matches: "), out);
        text_print_path(out, path);
    } else
        fputs(reached ? pick(lang, "未给出", "not given") : pick(lang, "未核对", "not checked"),
              out);
}

static void print_disclosed(FILE *out, enum lang lang, const struct verified *v)
{
    const struct verify_report *r = &v->report;
    const bool                  proven = verified_is_sound(v);
    if (!r->has_entry) return;
    fputs(proven ? pick(lang, "\n披露的内容（以此处为准，不以打印页面为准）\n",
                        "\nDisclosed values (these count, not a printed page)\n")
                 : pick(lang, "\n证书所称的内容（核验未通过，不得采信）\n",
                        "\nValues as the certificate claims them (NOT proven)\n"),
          out);
    if (r->disclosures_n == 0) fputs(pick(lang, "  （未披露）\n", "  (none)\n"), out);
    for (size_t i = 0; i < r->disclosures_n; i++) {
        const struct disclosure *d = &r->disclosures[i];
        struct disclosed_file    file;
        fputs("  ", out);
        print_named(out, lang, field_label(r->entry.kind, d->name), d->name);
        fputs(pick(lang, "：", ": "), out);
        if (bytes_starts(d->name, BYTES_LIT("file/")) && disclosed_file_decode(d, &file) == GZ_OK)
            print_file(out, lang, v, &file);
        else print_disclosure(out, lang, v, d);
        fputc('\n', out);
    }
    if (r->disclosures_n < r->entry.digests_n && v->report.outcomes[1] == OUTCOME_PASSED)
        fprintf(out, pick(lang, "  另有 %zu 项未向持证人披露\n", "  %zu more were not disclosed\n"),
                r->entry.digests_n - r->disclosures_n);
}

/* Values that the certificate holds in place of what was recorded, which it cannot say. */
static void print_altered(FILE *out, enum lang lang, const struct verified *v)
{
    const struct verify_report *r = &v->report;
    if (r->altered_n == 0) return;
    fputs(pick(lang, "\n与存证时不同的内容（已被改动，或事后添加）\n",
               "\nNot what was recorded (altered, or added)\n"),
          out);
    for (size_t i = 0; i < r->altered_n; i++) {
        fputs("  ", out);
        print_label(out, lang, v, r->altered[i].name);
        fputs(pick(lang, "：", ": "), out);
        print_disclosure(out, lang, v, &r->altered[i]);
        fputc('\n', out);
    }
}

static void print_field(FILE *out, enum lang lang, const struct verified *v,
                        const struct correction *c)
{
    const struct disclosure *old = verified_corrected(v, c);
    if (old != NULL) print_label(out, lang, v, old->name);
    else print_c(out, c->field);
}

/* "年利率 rate：原为 4.20，更正为 3.85"; a record of the same kind, or one that does not disclose
 * it, has no field. */
static void print_change(FILE *out, enum lang lang, const struct verified *v,
                         const struct correction *c)
{
    const struct disclosure *old = verified_corrected(v, c);
    if (c->field == NULL || c->value == NULL) {
        fputs(pick(lang, "改动的内容见更正记录", "what it changed stands in that record"), out);
        return;
    }
    print_field(out, lang, v, c);
    fputs(pick(lang, "：原为 ", ": "), out);
    if (old == NULL) fputs(pick(lang, "（未披露）", "(not disclosed)"), out);
    else print_disclosure(out, lang, v, old);
    DEFER(json_unref) json_t *rows = read_fields_rows(bytes_str(c->value));
    if (rows == NULL) {
        fputs(pick(lang, "，更正为 ", " became "), out);
        print_c(out, c->value);
        return;
    }
    fputs(pick(lang, "\n    更正为", "\n    became"), out);
    print_rows(out, lang, rows);
}

static void print_correction(FILE *out, enum lang lang, const struct verified *v,
                             const struct correction *c)
{
    fputs("  ", out);
    print_change(out, lang, v, c);
    if (c->reason != NULL) {
        fputs(pick(lang, "\n    原因      ", "\n    reason      "), out);
        print_c(out, c->reason);
    }
    fputs(pick(lang, "\n    更正记录  ", "\n    correction  "), out);
    print_c(out, c->id);
    fputs(pick(lang, "，证书 ", ", certificate "), out);
    text_print_path(out, c->path);
    fputc('\n', out);
}

/* The record stands as it was fixed; what came later is told beside it. */
static void print_corrections(FILE *out, enum lang lang, const struct verified *v)
{
    if (!verified_is_corrected(v)) return;
    fputs(pick(lang, "\n此后的更正（提交机构另作的记录；本记录保持原样）\n",
               "\nCorrected later (by a record of its own; this one stays as it was)\n"),
          out);
    for (size_t i = 0; i < v->corrections_n; i++)
        print_correction(out, lang, v, &v->corrections[i]);
    if (!verified_lacks_correction(v)) return;
    fprintf(out,
            pick(lang,
                 "  账本第 %llu 号记录更正了本记录。更正的项目和内容载于该记录的证书："
                 "请向提交机构索取\n",
                 "  The record at index %llu corrects this one. What it changed stands in its "
                 "certificate: ask the organisation for it\n"),
            (unsigned long long)v->corrected_by);
}

/* In the words that courts and borrowers read. The all-clear needs the file too. */
static void print_fixing(FILE *out, enum lang lang, const struct verify_report *r)
{
    DEFER(buf_fini) struct buf sentence = {0};
    const struct fixing        f = report_fixing(r);
    if (lang != LANG_ZH || f.fixed.year == 0) return;
    if (fixing_days(&f) == 0 && (r->result != VERIFY_VALID || r->files_stray > 0)) return;
    if (fixing_add_sentence(&f, &sentence) == GZ_OK)
        fprintf(out, "  存证间隔            %.*s\n", (int)sentence.n, (const char *)sentence.p);
}

static void print_lags(FILE *out, enum lang lang, const struct verify_report *r)
{
    uint64_t    late_after_s;
    struct date day;
    if (r->quorum_time > TIME_SHOWN_MAX) return;
    print_fixing(out, lang, r);
    fputs(pick(lang, "  固证时延（自登记）  ", "  lag since recorded_at  "), out);
    print_lag(out, lang, verify_lag_ms(r, r->entry.recorded_at));
    fputs(pick(lang, "\n  固证时延（自发生）  ", "\n  lag since occurred_at  "), out);
    if (r->has_occurred_at) print_lag(out, lang, verify_lag_ms(r, r->occurred_at));
    else if (report_occurred_on(r, &day))
        fputs(pick(lang, "仅载明日期，未载明时刻", "only the day is stated"), out);
    else fputs(pick(lang, "发生时间未披露", "occurred_at is not disclosed"), out);
    fputc('\n', out);
    if (report_lateness(r, &late_after_s) == LATENESS_LATE)
        fprintf(out,
                pick(lang, "  提示                延迟存证：超过本类别规定的 %llu 秒\n",
                     "  warning                late: over the kind's %llu s\n"),
                (unsigned long long)late_after_s);
}

static void print_timestamps(FILE *out, enum lang lang, const struct seen_timestamps *t)
{
    if (t->n > 0) fputs(pick(lang, "  时间戳机构\n", "  stamped by\n"), out);
    for (size_t i = 0; i < t->n; i++) {
        fputs("    ", out);
        print_c(out, t->list[i].authority);
        fputs("  ", out);
        print_time(out, lang, (uint64_t)t->list[i].time.s);
        fputc('\n', out);
    }
}

static void print_times(FILE *out, enum lang lang, const struct verify_report *r)
{
    char        text[TIME_TEXT_SIZE];
    struct date day;
    if (!r->has_entry) return;
    fputs(pick(lang, "\n时间\n  登记时间            ", "\nTimes\n  recorded_at            "), out);
    text_print(out, r->entry.recorded_at_text);
    fputs(pick(lang, "（提交机构自称）\n", " (the submitter's statement)\n"), out);
    if (r->has_occurred_at)
        fprintf(out,
                pick(lang, "  发生时间            %s（提交机构自称）\n",
                     "  occurred_at            %s (the submitter's statement)\n"),
                time_encode(r->occurred_at, BEIJING_MINUTES, text));
    if (report_occurred_on(r, &day))
        fprintf(out,
                pick(lang, "  发生日期            %s（提交机构自称）\n",
                     "  occurred_on            %s (the submitter's statement)\n"),
                date_encode(day, text));
    if (verify_stated_time(r) != 0) {
        fputs(pick(lang, "  存证时间            ", "  stated time            "), out);
        print_cosigned(out, lang, r, verify_stated_time(r));
        fputs(pick(lang, "（提交机构自称）\n", " (the submitter's statement)\n"), out);
    }
    if (r->proven_time == 0) return;
    fputs(pick(lang, "  共签达标时间        ", "  quorum time            "), out);
    print_cosigned(out, lang, r, r->quorum_time);
    fputs(
        pick(lang, "\n  所证明的时间        不晚于 ", "\n  proven time            not later than "),
        out);
    print_cosigned(out, lang, r, r->proven_time);
    fputc('\n', out);
    print_lags(out, lang, r);
    fputs(pick(lang, "  共签机构\n", "  cosigned by\n"), out);
    for (size_t i = 0; i < policy_count_witnesses(r->version->policy); i++) {
        if (r->witness_times[i] == 0) continue;
        fputs("    ", out);
        print_c(out, policy_witness(r->version->policy, i, NULL)->name);
        fputs("  ", out);
        print_cosigned(out, lang, r, r->witness_times[i]);
        fputc('\n', out);
    }
}

static void print_checks(FILE *out, enum lang lang, const struct verified *v)
{
    fputs(pick(lang, "\n逐项核验\n", "\nChecks\n"), out);
    for (unsigned i = 1; i <= VERIFY_CHECKS; i++) {
        const bool  is_left = i == CHECK_FILES && v->uncompared != NULL;
        const char *detail =
            wording_reason(lang, is_left ? v->uncompared : verify_detail(&v->report, i));
        fprintf(out, "  %u %s%s%s", i, wording_check(lang, i), pick(lang, "：", ": "),
                wording_outcome(lang, is_left ? OUTCOME_NOT_CHECKED : v->report.outcomes[i - 1]));
        if (detail != NULL) fprintf(out, "%s%s", pick(lang, "，", ", "), detail);
        fputc('\n', out);
    }
}

/* A note replaces nothing, so it is no check; the node's word. */
static void print_notes(FILE *out, enum lang lang, const struct node_notes *notes)
{
    if (!notes->is_known || notes->n == 0) return;
    fprintf(out,
            pick(lang, "\n附注\n  所问节点称本记录有 %zu 条附注（不改变本记录），账本序号",
                 "\nNotes\n  the node says that the record has %zu notes (they change nothing "
                 "of it), at index"),
            notes->n);
    for (size_t i = 0; i < notes->n && i < NODE_NOTES_MAX; i++)
        fprintf(out, " %llu", (unsigned long long)notes->indexes[i]);
    fputs(pick(lang, "；请取其证书阅读\n", "; read their certificates\n"), out);
}

static void print_limits(FILE *out, enum lang lang, const struct verify_report *r)
{
    fputs(pick(lang,
               "\n本核验不证明\n"
               "  - 内容在存证前即属真实；\n"
               "  - 此后无其他记录（如更正、还款）；\n"
               "  - 证书以外的打印页面、截图所载的内容；\n",
               "\nWhat this does not prove\n"
               "  - that the content was true before it was fixed;\n"
               "  - that nothing came after, such as a correction or a repayment;\n"
               "  - what printed pages or pictures around the certificate show;\n"),
          out);
    if (r->version == NULL) return; /* it failed before its policy was chosen */
    if (policy_is_self_signed(r->version->policy))
        fputs(pick(lang, "  - 银行以外有人留存或签署过该账本。\n",
                   "  - that anybody but the bank has kept or signed the log.\n"),
              out);
    else if (policy_count_logs(r->version->policy) == 1)
        fputs(
            pick(lang,
                 "  - 账本是联盟链：该账本由一家机构记录，各见证机构留存副本并共签，不是联盟链。\n",
                 "  - that the log is a consortium chain: one organisation writes it, the others "
                 "keep copies\n    and cosign.\n"),
            out);
    else
        fputs(pick(lang,
                   "  - 账本符合联盟链的全部条件：该账本由多个节点记录并共签，以联盟的公告为准。\n",
                   "  - that the log is a consortium chain in every respect: several nodes write "
                   "and cosign it;\n    its members say what it is.\n"),
              out);
}

static void print_form(FILE *out, enum lang lang, enum certificate_form form)
{
    static const char *const zh[] = {"", "（PDF；页面本身未核对，核对的是其所附的证书数据）",
                                     "（证据包；其中 PDF 的页面未核对）"};
    static const char *const en[] = {
        "", " (PDF: its pages were not checked, but the certificate inside of it)",
        " (package: the pages of its PDF were not checked)"};
    fprintf(out, "%s\n", lang == LANG_ZH ? zh[form] : en[form]);
}

void verify_report_print(FILE *out, enum lang lang, const struct verified *v)
{
    if (v->set_reason == NULL && wording_remedy(lang, v->report.reason) != NULL)
        return print_unjudged(out, lang, v);
    print_verdict(out, lang, v);
    fputs(pick(lang, "证书：", "Certificate: "), out);
    text_print_path(out, v->path);
    print_form(out, lang, v->form);
    print_bad_signature(out, lang, v);
    print_strays(out, lang, v);
    print_corrections(out, lang, v);
    print_altered(out, lang, v);
    print_entry(out, lang, &v->report);
    print_disclosed(out, lang, v);
    print_times(out, lang, &v->report);
    print_timestamps(out, lang, &v->timestamps);
    print_checks(out, lang, v);
    print_notes(out, lang, &v->notes);
    print_limits(out, lang, &v->report);
}

/* What the list says of a valid one besides. */
static void print_remarks(FILE *out, enum lang lang, const struct verified *v)
{
    uint64_t late_after_s;
    if (report_lateness(&v->report, &late_after_s) == LATENESS_LATE)
        fputs(pick(lang, "；延迟存证", "; late"), out);
    if (has_bad_signature(v))
        fputs(pick(lang, "；电子签名存在问题", "; electronic signature not in order"), out);
    if (!verified_is_corrected(v)) return;
    fputs(pick(lang, "；已被更正", "; corrected later"), out);
    for (size_t i = 0; i < v->corrections_n; i++) {
        const struct correction *c = &v->corrections[i];
        if (c->field == NULL || c->value == NULL) continue;
        fputs(i == 0 ? pick(lang, "：", ": ") : pick(lang, "，", ", "), out);
        print_field(out, lang, v, c);
        fputs(pick(lang, " 改为 ", " is now "), out);
        print_c(out, c->value);
    }
}

void verify_report_line(FILE *out, enum lang lang, const struct verified *v)
{
    const enum verify_result result = verified_result(v);
    const char              *reason = verified_reason(v);
    text_print_path(out, v->path);
    if (verified_lacks_only_witness(v)) {
        fprintf(out, "%s%s", pick(lang, "：", ": "), wording_reason(lang, reason));
        print_remarks(out, lang, v);
        fputc('\n', out);
        return;
    }
    fprintf(out, "%s%s", pick(lang, "：", ": "),
            verified_is_uncompared(v) ? pick(lang, "没有核对", "not compared")
                                      : wording_verdict(lang, result, reason));
    if (result == VERIFY_VALID) {
        fputs(pick(lang, "，不晚于 ", ", not later than "), out);
        print_cosigned(out, lang, &v->report, v->report.proven_time);
    } else {
        if (result == VERIFY_INVALID && wording_remedy(lang, reason) == NULL)
            fprintf(out, pick(lang, "，第 %u 项（%s）", ", check %u (%s)"), verified_check(v),
                    wording_check(lang, verified_check(v)));
        fprintf(out, "%s%s", pick(lang, "：", ": "), wording_reason(lang, reason));
        if (v->set_reason == NULL) print_culprits(out, lang, v);
    }
    if (verified_is_sound(v)) print_remarks(out, lang, v);
    fputc('\n', out);
}
