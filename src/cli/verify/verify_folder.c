#include "cli/verify/verify_folder.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/verify/given_format.h"
#include "app/verify/known_kinds.h"
#include "cli/commands.h"
#include "cli/verify/folder_files.h"
#include "core/self_signed.h"
#include "core/verify_set.h"
#include "host/path_text.h"

/* What is kept of each certificate: small and flat, whatever the certificate's size. */
struct record {
    enum verify_result result;
    bool               is_read, is_unjudged, is_uncompared, is_late, is_corrected;
    bool               lacks_original, lacks_only_witness;
    size_t             correction; /* in corrections, from 1: what it says as a correction */
    const char        *set_reason;
};

/* The certificate b corrects a. */
struct pair {
    size_t a, b;
};
struct pairs {
    size_t       n, cap;
    struct pair *list;
};

struct batch {
    const struct verify_options *options;
    struct folder_files          files; /* of a list: no folder; the originals are loose */
    struct record               *records;
    struct set_item             *items;
    size_t                       items_n;
    struct corrections           corrections;
    struct pairs                 corrected; /* sorted once the comparison is over */
    bool                         is_compared;
    struct verifier              verifier;
    FILE                        *spool; /* the lines, until the comparison has spoken */
    size_t                       conflicts, missing;
    uint64_t                     absent;  /* records in those gaps */
    struct string_list           formats; /* of originals that are missing, each media type once */
    FILE                        *findings;
    enum gz_err                  failed; /* while a finding was noted */
};

/* --- one certificate -------------------------------------------------------------------------- */

/* The originals of one certificate that its folder means for it. */
struct originals {
    struct string_list  paths;
    struct verify_file *files;
};

static void originals_fini(struct originals *o)
{
    string_list_fini(&o->paths);
    free(o->files);
}

/* An original may lie anywhere in the folder. Where it is missing, the files that are meant for
 * this certificate by their names count as given: one of them may be the original, altered. */
static enum gz_err verify_with_folder(struct batch *b, const char *name, struct originals *o,
                                      struct verified *v)
{
    b->verifier.loose = &b->files.loose;
    TRY(verifier_run(&b->verifier, v));
    if (b->files.folder == NULL || v->report.outcomes[2] != OUTCOME_INCOMPLETE) return GZ_OK;
    TRY(folder_files_meant(&b->files, name, &o->paths));
    if (o->paths.n == 0) return GZ_OK;
    o->files = calloc(o->paths.n, sizeof *o->files);
    if (o->files == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < o->paths.n; i++) {
        TRY(input_hash(o->paths.list[i], &o->files[i]));
        const struct disclosed_file given = {
            .size = o->files[i].size, .sm3 = o->files[i].sm3, .sha256 = o->files[i].sha256};
        struct loose_file *loose = loose_files_find(&b->files.loose, &given);
        if (loose != NULL) loose->is_used = true; /* its certificate's line speaks of it */
    }
    v->originals_n = o->paths.n;
    v->original_paths = (const char *const *)o->paths.list;
    v->originals = o->files;
    return verifier_run(&b->verifier, v);
}

static void print_line(const struct batch *b, FILE *out, const struct verified *v)
{
    if (!b->options->json) {
        verify_report_line(out, b->options->lang, v);
        return;
    }
    json_t *json = verify_report_json(b->options->lang, v);
    json_dumpf(json, out, JSON_COMPACT | JSON_ENSURE_ASCII);
    fputc('\n', out);
    json_decref(json);
}

/* What cannot be read is no forgery: incomplete, and said so. */
static void make_unreadable(struct verified *v)
{
    v->originals_n = 0;
    v->uncompared = NULL;
    v->report = (struct verify_report){.result = VERIFY_INCOMPLETE,
                                       .reason = "the certificate file cannot be read"};
}

/* For the comparison, which comes after the last of them. */
static enum gz_err keep_for_comparison(struct batch *b, size_t i, const struct verified *v)
{
    struct record      *record = &b->records[i];
    struct correction   c = {0};
    const struct entry *e = &v->report.entry;
    if (b->is_compared || v->report.result == VERIFY_INVALID || !v->report.has_entry) return GZ_OK;
    b->items[b->items_n++] = set_item_of(e, v->report.fingerprint, v->report.checkpoint.origin, i);
    if (e->supersedes.n == 0 || record->correction != 0) return GZ_OK;
    TRY(correction_read(v->path, &v->report, &c));
    TRY(corrections_add(&b->corrections, &c));
    record->correction = b->corrections.n;
    return GZ_OK;
}

static void note_result(struct record *record, const struct verified *v, bool is_read)
{
    uint64_t   late_after_s;
    const bool is_invalid = !verified_is_sound(v);
    record->is_read = is_read;
    record->result = verified_result(v);
    record->is_unjudged = is_invalid && wording_remedy(LANG_EN, verified_reason(v)) != NULL;
    record->is_uncompared = verified_is_uncompared(v);
    record->is_late = !is_invalid && report_lateness(&v->report, &late_after_s) == LATENESS_LATE;
    record->is_corrected = !is_invalid && verified_is_corrected(v);
    record->lacks_only_witness = verified_lacks_only_witness(v);
    record->lacks_original = v->report.files_missing > 0;
}

static bool has_format(const struct batch *b, struct bytes media_type)
{
    for (size_t i = 0; i < b->formats.n; i++)
        if (bytes_eq(bytes_str(b->formats.list[i]), media_type)) return true;
    return false;
}

/* Only the end of a list shows which files fit nowhere, and so may be these originals, altered. */
static enum gz_err note_formats(struct batch *b, const struct verified *v)
{
    enum { TYPE_SIZE = 128, FORMATS_MAX = 64 };
    const struct verify_report *r = &v->report;
    for (size_t i = 0; r->files_missing > 0 && i < r->disclosures_n; i++) {
        struct disclosed_file f;
        char                  type[TYPE_SIZE];
        if (!bytes_starts(r->disclosures[i].name, BYTES_LIT("file/")) ||
            disclosed_file_decode(&r->disclosures[i], &f) != GZ_OK)
            continue;
        if (b->formats.n == FORMATS_MAX || has_format(b, f.media_type)) continue;
        (void)snprintf(type, sizeof type, "%.*s", (int)f.media_type.n,
                       (const char *)f.media_type.p);
        TRY(string_list_add(&b->formats, type));
    }
    return GZ_OK;
}

static void free_corrections(struct correction **list)
{
    free(*list);
}

/* First pair of this certificate or of one behind it. */
static size_t find_pair(const struct pairs *p, size_t a)
{
    size_t from = 0, to = p->n;
    while (from < to) {
        const size_t mid = from + (to - from) / 2;
        if (p->list[mid].a < a) from = mid + 1;
        else to = mid;
    }
    return from;
}

/* Those that hold themselves; the texts stay the batch's. */
static enum gz_err collect_corrections(const struct batch *b, size_t i, struct correction **out,
                                       size_t *n)
{
    const size_t from = b->is_compared ? find_pair(&b->corrected, i) : b->corrected.n;
    size_t       end = from;
    while (end < b->corrected.n && b->corrected.list[end].a == i) end++;
    if (end == from) return GZ_OK;
    *out = calloc(end - from, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    for (size_t k = from; k < end; k++) {
        const struct record *by = &b->records[b->corrected.list[k].b];
        if (by->set_reason == NULL) (*out)[(*n)++] = b->corrections.list[by->correction - 1];
    }
    return GZ_OK;
}

/* Verify certificate i and print its line to out. */
static enum gz_err judge(struct batch *b, size_t i, FILE *out)
{
    DEFER(string_list_fini) struct string_list path = {0};
    DEFER(originals_fini) struct originals     o = {0};
    DEFER(free_corrections) struct correction *corrections = NULL;
    const char                                *name = b->files.certificates.list[i];
    struct verified                            v = {.set_reason = b->records[i].set_reason};
    if (b->files.folder == NULL) TRY(string_list_add(&path, name));
    else TRY(string_list_add_path(&path, b->files.folder, name));
    v.path = path.list[0];
    TRY(collect_corrections(b, i, &corrections, &v.corrections_n));
    v.corrections = corrections;
    const enum gz_err e = verify_with_folder(b, name, &o, &v);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK) make_unreadable(&v);
    note_result(&b->records[i], &v, e == GZ_OK);
    TRY(note_formats(b, &v));
    TRY(keep_for_comparison(b, i, &v));
    print_line(b, out, &v);
    return ferror(out) ? GZ_IO : GZ_OK;
}

static void show_progress(size_t done, size_t n)
{
    enum { WIDTH = 30 };
    char bar[WIDTH + 1] = {0};
    if (!isatty(STDERR_FILENO) || (done % (n / 200 + 1) != 0 && done != n)) return;
    memset(bar, '.', WIDTH);
    memset(bar, '#', n == 0 ? WIDTH : done * WIDTH / n);
    fprintf(stderr, "\r核验 [%s] %zu/%zu%s", bar, done, n, done == n ? "\n" : "");
}

/* --- the comparison --------------------------------------------------------------------------- */

static void print_finding(const struct batch *b, const struct set_finding *f)
{
    const enum lang lang = b->options->lang;
    const char     *reason = wording_reason(lang, f->reason);
    const char     *one = b->files.certificates.list[f->a];
    FILE           *out = b->findings;
    if (b->options->json) {
        json_t *json =
            f->kind == SET_CONFLICT
                ? json_pack("{s:{s:s,s:i,s:s,s:[I,I]}}", "finding", "kind", "conflict", "check",
                            CHECK_SET, "reason", reason, "lines", (json_int_t)f->a + 1,
                            (json_int_t)f->b + 1)
                : json_pack("{s:{s:s,s:i,s:s,s:[I],s:I,s:I}}", "finding", "kind", "missing",
                            "check", CHECK_SET, "reason", reason, "lines", (json_int_t)f->a + 1,
                            "seq_from", (json_int_t)f->seq_from, "seq_to", (json_int_t)f->seq_to);
        json_dumpf(json, out, JSON_COMPACT | JSON_ENSURE_ASCII);
        json_decref(json);
    } else {
        fputs(lang == LANG_ZH ? "比对：" : "comparison: ", out);
        text_print(out, bytes_str(one));
        if (f->kind == SET_CONFLICT) {
            fputs(lang == LANG_ZH ? " 与 " : " and ", out);
            text_print(out, bytes_str(b->files.certificates.list[f->b]));
        }
        fprintf(out, "%s%s", lang == LANG_ZH ? "：" : ": ", reason);
        if (f->kind == SET_MISSING)
            fprintf(out, lang == LANG_ZH ? "（第 %llu 至 %llu 条）" : " (numbers %llu to %llu)",
                    (unsigned long long)f->seq_from, (unsigned long long)f->seq_to);
    }
    fputc('\n', out);
}

static enum gz_err add_pair(struct pairs *p, size_t a, size_t b)
{
    if (p->n == p->cap) {
        const size_t cap = p->cap == 0 ? 16 : 2 * p->cap;
        struct pair *list = realloc(p->list, cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        p->list = list;
        p->cap = cap;
    }
    p->list[p->n++] = (struct pair){a, b};
    return GZ_OK;
}

static int by_corrected(const void *a, const void *b)
{
    const struct pair *x = a, *y = b;
    if (x->a != y->a) return x->a < y->a ? -1 : 1;
    return x->b < y->b ? -1 : x->b > y->b;
}

static void note_finding(void *ctx, const struct set_finding *f)
{
    struct batch *b = ctx;
    if (f->kind == SET_CORRECTED) { /* said in the line of the corrected one */
        if (b->failed == GZ_OK) b->failed = add_pair(&b->corrected, f->a, f->b);
        return;
    }
    if (f->kind == SET_CONFLICT) {
        b->conflicts++;
        if (b->records[f->a].set_reason == NULL) b->records[f->a].set_reason = f->reason;
        if (b->records[f->b].set_reason == NULL) b->records[f->b].set_reason = f->reason;
    } else {
        b->missing++;
        b->absent += f->seq_to - f->seq_from + 1;
    }
    print_finding(b, f);
}

/* Of which the comparison has found something that its line does not say yet. */
static bool is_outdated(const struct batch *b, size_t i)
{
    const size_t at = find_pair(&b->corrected, i);
    return b->records[i].set_reason != NULL ||
           (at < b->corrected.n && b->corrected.list[at].a == i);
}

/* The lines as they were written; those of which the comparison has found more, anew. */
static enum gz_err replay(struct batch *b)
{
    char       *line = NULL;
    size_t      cap = 0;
    enum gz_err e = GZ_OK;
    rewind(b->spool);
    for (size_t i = 0; i < b->files.certificates.n && e == GZ_OK; i++) {
        const ssize_t n = getline(&line, &cap, b->spool);
        if (n < 0) e = GZ_IO;
        else if (is_outdated(b, i)) e = judge(b, i, stdout);
        else fwrite(line, 1, (size_t)n, stdout);
    }
    rewind(b->findings);
    while (e == GZ_OK && getline(&line, &cap, b->findings) >= 0) fputs(line, stdout);
    free(line);
    return e;
}

struct totals {
    size_t             of[VERIFY_INCOMPLETE + 1], unreadable, unjudged, uncompared;
    size_t             late, corrected, stray, self_signed;
    bool               lacks_original;
    bool               is_altered; /* a file of a list may be a missing original, altered */
    enum verify_result worst;
};

static bool may_be_altered(const struct batch *b, const char *path)
{
    const struct given_format format = given_format_of_file(path);
    for (size_t i = 0; i < b->formats.n; i++)
        if (given_format_is(format, bytes_str(b->formats.list[i]))) return true;
    return false;
}

static struct totals count_all(const struct batch *b)
{
    struct totals t = {0};
    for (size_t i = 0; i < b->files.certificates.n; i++) {
        const struct record *r = &b->records[i];
        t.of[r->result]++;
        t.unreadable += !r->is_read;
        t.unjudged += r->is_unjudged;
        t.uncompared += r->is_uncompared;
        t.late += r->is_late;
        t.self_signed += r->result == VERIFY_INCOMPLETE && r->lacks_only_witness;
        t.corrected += r->is_corrected;
        t.lacks_original |= r->lacks_original;
    }
    for (size_t i = 0; b->files.folder == NULL && i < b->files.loose.n; i++) {
        const struct loose_file *f = &b->files.loose.list[i];
        t.stray += !f->is_used;
        t.is_altered |= !f->is_used && may_be_altered(b, f->path);
    }
    /* A paper too many does no harm, but only beside all originals, and beside one at least. */
    const bool is_in_vain = t.stray > 0 && (t.lacks_original || t.stray == b->files.loose.n);
    t.worst = VERIFY_VALID;
    if (t.of[VERIFY_INCOMPLETE] + b->missing > 0) t.worst = VERIFY_INCOMPLETE;
    if (t.of[VERIFY_INVALID] + b->conflicts > 0 || is_in_vain) t.worst = VERIFY_INVALID;
    return t;
}

static bool is_stray(const struct batch *b, const char *path)
{
    for (size_t i = 0; i < b->files.loose.n; i++)
        if (!b->files.loose.list[i].is_used && strcmp(b->files.loose.list[i].path, path) == 0)
            return true;
    return false;
}

/* Of a list: what was given and is no original. */
static void print_strays(const struct batch *b)
{
    const char *const reason = "the original fits none of the certificates";
    for (size_t i = 0; b->files.folder == NULL && i < b->files.others.n; i++) {
        if (!is_stray(b, b->files.others.list[i])) continue;
        if (b->options->json) {
            json_t *json = json_pack("{s:{s:s,s:i,s:s,s:I}}", "finding", "kind", "stray_original",
                                     "check", 3, "reason", wording_reason(b->options->lang, reason),
                                     "original", (json_int_t)i + 1);
            json_dumpf(json, stdout, JSON_COMPACT | JSON_ENSURE_ASCII);
            json_decref(json);
        } else {
            text_print_path(stdout, b->files.others.list[i]);
            printf("%s%s", b->options->lang == LANG_ZH ? "：" : ": ",
                   wording_reason(b->options->lang, reason));
        }
        putchar('\n');
    }
}

/* Of a folder: what is neither a certificate nor an original of one. */
static void print_unchecked(const struct batch *b)
{
    enum { NAMED_MAX = 10 };
    const bool zh = b->options->lang == LANG_ZH;
    size_t     n = 0;
    for (size_t i = 0; b->files.folder != NULL && i < b->files.loose.n; i++) {
        const struct loose_file *f = &b->files.loose.list[i];
        if (f->is_used) continue;
        if (n == 0)
            fputs(zh ? "未核验（既不是证书，也不是证书所列的原件）："
                     : "not verified (no certificate, and no original of one): ",
                  stdout);
        else if (n < NAMED_MAX) fputs(zh ? "、" : ", ", stdout);
        if (n++ < NAMED_MAX) text_print_path(stdout, f->path);
    }
    if (n > NAMED_MAX) printf(zh ? " 等 %zu 个文件" : " and others, %zu in all", n);
    if (n > 0) putchar('\n');
}

static json_t *unchecked_json(const struct batch *b)
{
    json_t *list = json_array();
    for (size_t i = 0; b->files.folder != NULL && i < b->files.loose.n; i++) {
        char text[PATH_MAX];
        if (!b->files.loose.list[i].is_used)
            json_array_append_new(
                list, json_string(path_text(b->files.loose.list[i].path, text, sizeof text)));
    }
    return list;
}

static void print_summary_json(const struct batch *b, const struct totals *t)
{
    json_t *json = json_pack(
        "{s:{s:s,s:I,s:I,s:I,s:I,s:I,s:I,s:I,s:I,s:I,s:o}}", "summary", "result",
        wording_result(LANG_EN, t->worst), "certificates", (json_int_t)b->files.certificates.n,
        "valid", (json_int_t)t->of[VERIFY_VALID], "invalid", (json_int_t)t->of[VERIFY_INVALID],
        "incomplete", (json_int_t)t->of[VERIFY_INCOMPLETE], "unreadable", (json_int_t)t->unreadable,
        "conflicts", (json_int_t)b->conflicts, "missing", (json_int_t)b->missing, "late",
        (json_int_t)t->late, "corrected", (json_int_t)t->corrected, "not_checked",
        unchecked_json(b));
    if (t->self_signed > 0)
        (void)json_object_set_new(json_object_get(json, "summary"), "self_signed",
                                  json_integer((json_int_t)t->self_signed));
    json_dumpf(json, stdout, JSON_COMPACT | JSON_ENSURE_ASCII);
    putchar('\n');
    json_decref(json);
}

/* "无效" is said of what was altered alone, and "尚不完整" of what a certificate lacks: nobody
 * ever holds all records of a loan. */
static void print_overall(const struct batch *b, const struct totals *t)
{
    const enum lang lang = b->options->lang;
    const bool      zh = lang == LANG_ZH;
    const bool      is_altered =
        t->of[VERIFY_INVALID] > t->unjudged + t->uncompared || b->conflicts > 0 || t->is_altered;
    if (t->worst == VERIFY_INCOMPLETE && t->of[VERIFY_INCOMPLETE] == 0)
        printf(zh ? "%zu 份均有效；同一事项另有 %llu 条记录未包含在内\n"
                  : "all %zu are valid; %llu other records of the same matters are not here\n",
               t->of[VERIFY_VALID], (unsigned long long)b->absent);
    else if (t->worst == VERIFY_INCOMPLETE && t->self_signed == b->files.certificates.n)
        puts(zh ? SELF_SIGNED_LABEL : "recorded by the bank itself, witnessed by no third party");
    else if (t->worst != VERIFY_INVALID || is_altered) puts(wording_result(lang, t->worst));
    else if (t->unjudged > 0) puts(zh ? "有证书不能核验" : "some could not be verified");
    else puts(zh ? "有文件没有核对" : "some files were not compared");
}

static void print_summary(const struct batch *b, const struct totals *t)
{
    const bool zh = b->options->lang == LANG_ZH;
    printf(zh ? "共 %zu 份证书：有效 %zu，无效 %zu，尚不完整 %zu（其中无法读取 %zu）"
              : "%zu certificates: %zu valid, %zu invalid, %zu incomplete (%zu of them unreadable)",
           b->files.certificates.n, t->of[VERIFY_VALID],
           t->of[VERIFY_INVALID] - t->unjudged - t->uncompared,
           t->of[VERIFY_INCOMPLETE] - t->self_signed, t->unreadable);
    if (t->self_signed > 0) printf(zh ? "，自行存证 %zu" : ", %zu self-signed", t->self_signed);
    if (t->unjudged > 0) printf(zh ? "，不能核验 %zu" : ", %zu not to be verified", t->unjudged);
    if (t->uncompared > 0) printf(zh ? "，没有核对 %zu" : ", %zu not compared", t->uncompared);
    if (t->late > 0) printf(zh ? "；延迟存证 %zu 份" : "; %zu late", t->late);
    if (t->corrected > 0) printf(zh ? "；已被更正 %zu 份" : "; %zu corrected later", t->corrected);
    printf(zh ? "；比对：矛盾 %zu 处，缺号 %zu 处。总体："
              : "; comparison: %zu conflicts, %zu gaps. Overall: ",
           b->conflicts, b->missing);
    print_overall(b, t);
}

/* --- all -------------------------------------------------------------------------------------- */

static void batch_fini(struct batch *b)
{
    folder_files_fini(&b->files);
    free(b->records);
    free(b->items);
    corrections_fini(&b->corrections);
    free(b->corrected.list);
    string_list_fini(&b->formats);
    verifier_fini(&b->verifier);
    if (b->spool != NULL) fclose(b->spool);
    if (b->findings != NULL) fclose(b->findings);
}

/* From *next on, as many as have their signatures verified together. Where one of them is wrong,
 * each is judged anew, and its line written over the old one. */
static enum gz_err judge_block(struct batch *b, size_t *next)
{
    const size_t first = *next, n = b->files.certificates.n, items_n = b->items_n;
    const off_t  at = ftello(b->spool);
    if (at < 0) return GZ_IO;
    verify_cache_begin_block(b->verifier.cache);
    do {
        TRY(judge(b, *next, b->spool));
        show_progress(++*next, n);
    } while (*next < n && !verify_cache_is_full(b->verifier.cache));
    const enum gz_err e = verify_cache_end_block(b->verifier.cache);
    if (e != GZ_MISMATCH) return e;
    if (fseeko(b->spool, at, SEEK_SET) != 0) return GZ_IO;
    b->items_n = items_n;
    for (size_t i = first; i < *next; i++) TRY(judge(b, i, b->spool));
    return GZ_OK;
}

static enum gz_err run_all(struct batch *b, struct totals *totals)
{
    const size_t n = b->files.certificates.n;
    b->records = calloc(n + 1, sizeof *b->records);
    b->items = calloc(n + 1, sizeof *b->items);
    b->verifier.cache = calloc(1, sizeof *b->verifier.cache);
    if (b->records == NULL || b->items == NULL || b->verifier.cache == NULL) return GZ_MEMORY;
    b->spool = tmpfile();
    b->findings = tmpfile();
    if (b->spool == NULL || b->findings == NULL) return GZ_IO;
    for (size_t next = 0; next < n;) TRY(judge_block(b, &next));
    set_compare(b->items, b->items_n, note_finding, b);
    TRY(b->failed);
    if (b->corrected.n > 0)
        qsort(b->corrected.list, b->corrected.n, sizeof *b->corrected.list, by_corrected);
    b->is_compared = true;
    if (fflush(b->spool) != 0 || fflush(b->findings) != 0) return GZ_IO;
    TRY(replay(b));
    loose_files_use_copies(&b->files.loose);
    *totals = count_all(b);
    print_strays(b);
    if (b->options->json) print_summary_json(b, totals);
    else {
        print_unchecked(b);
        print_summary(b, totals);
    }
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

static int finish(struct batch *b)
{
    struct totals totals;
    if (b->files.certificates.n == 0) {
        fputs("guzheng verify: 无可核验的 .gzcert 证书 (no .gzcert to verify)\n", stderr);
        return STATUS_USAGE;
    }
    const enum gz_err e = run_all(b, &totals);
    if (e == GZ_OK) return (int)totals.worst;
    fprintf(stderr, "guzheng verify: %s\n",
            e == GZ_MEMORY ? "内存不足 (out of memory)" : "无法写出结果或临时文件 (cannot write)");
    return STATUS_USAGE;
}

int verify_folder(const char *folder, const struct policy_history *history,
                  const struct verify_options *options)
{
    DEFER(batch_fini)
    struct batch b = {
        .options = options, .files.folder = folder, .verifier = verifier_for(history, options)};
    if (folder_files_list(&b.files) == GZ_OK) return finish(&b);
    fprintf(stderr, "guzheng verify: 无法读取文件夹 %s：%s (cannot read the folder)\n", folder,
            strerror(errno));
    return STATUS_USAGE;
}

int verify_set_of(char *const *paths, size_t n, const struct policy_history *history,
                  const struct verify_options *options)
{
    DEFER(batch_fini)
    struct batch b = {.options = options, .verifier = verifier_for(history, options)};
    for (size_t i = 0; i < n; i++) {
        const enum gz_err e = folder_files_give(&b.files, paths[i]);
        if (e == GZ_IO)
            fprintf(stderr, "guzheng verify: 无法读取文件 %s：%s (cannot read)\n", paths[i],
                    strerror(errno));
        if (e != GZ_OK) return STATUS_USAGE;
    }
    return finish(&b);
}
