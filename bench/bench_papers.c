/* Papers of a suit a second of one core, as PDF/A-3b from their rows: a set is complaint, element
 * table and evidence list. The peer is LibreOffice, which is given the same rows as tables of web
 * pages, many files in one call; without soffice on the PATH it is left out. */
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "bench.h"
#include "document/court_document_pdf.h"
#include "host/file.h"
#include "paper_rows.h"

#define VECTORS "tests/vectors/papers/"
#define SUIT    VECTORS "trader-matured."
enum { TURNS = 3, TURN_US = 1500000, PAPERS = 3, PEER_SETS = 10, PATH_SIZE = 1024 };

static const char *const files[PAPERS] = {SUIT "complaint.txt", SUIT "elements.txt",
                                          SUIT "evidence.txt"};

struct bench {
    struct fonts             *fonts;
    struct buf                text[PAPERS], pdf;
    struct court_document_row rows[PAPERS][128];
    struct paper              papers[PAPERS];
};

/* --- ours ------------------------------------------------------------------------------------- */

/* Those from..until, again and again. */
static uint64_t measure(struct bench *b, size_t from, size_t until)
{
    uint64_t best = 0;
    for (unsigned turn = 0; turn < TURNS; turn++) {
        const int64_t start = clock_us(CLOCK_PROCESS_CPUTIME_ID);
        int64_t       spent = 0;
        uint64_t      count = 0;
        for (; spent < TURN_US; spent = clock_us(CLOCK_PROCESS_CPUTIME_ID) - start, count++)
            for (size_t i = from; i < until; i++) {
                b->pdf.n = 0;
                must_ok(court_document_render_pdf(b->fonts, &b->papers[i], &b->pdf));
            }
        const uint64_t rate = per_second(count, spent);
        best = rate > best ? rate : best;
    }
    return best;
}

/* --- the peer --------------------------------------------------------------------------------- */

static void write_page(const struct paper *p, const char *path)
{
    DEFER(buf_fini) struct buf page = {0};
    must_ok(buf_add_str(&page, "<meta charset=utf-8><table border=1>"));
    for (size_t r = 0; r < p->rows_n; r++) {
        must_ok(buf_add_str(&page, "<tr>"));
        for (size_t c = 0; c < p->rows[r].cells_n; c++) {
            must_ok(buf_add_str(&page, "<td>"));
            must_ok(buf_add(&page, p->rows[r].cells[c]));
        }
    }
    must_ok(file_replace(path, buf_bytes(&page), 0644));
}

static int64_t children_us(void)
{
    struct rusage used;
    must(getrusage(RUSAGE_CHILDREN, &used) == 0);
    return (int64_t)(used.ru_utime.tv_sec + used.ru_stime.tv_sec) * 1000000 +
           used.ru_utime.tv_usec + used.ru_stime.tv_usec;
}

enum { NOT_HERE = 127 };

/* Convert the files of its folder; the exit status. */
static int run_peer(const char *folder)
{
    enum { WORDS = 4 };
    char  words[WORDS + PEER_SETS * PAPERS][32] = {"soffice", "--headless", "--convert-to",
                                                   "pdf:writer_web_pdf_Export"};
    char  profile[PATH_SIZE + 64];
    char *arguments[COUNT_OF(words) + 2] = {NULL};
    int   status;
    for (size_t i = 0; i < COUNT_OF(words); i++) {
        if (i >= WORDS) (void)snprintf(words[i], sizeof words[i], "paper-%zu.html", i - WORDS);
        arguments[i == 0 ? 0 : i + 1] = words[i];
    }
    (void)snprintf(profile, sizeof profile, "-env:UserInstallation=file://%s/profile", folder);
    arguments[1] = profile;
    const pid_t child = fork();
    must(child >= 0);
    if (child == 0) {
        if (chdir(folder) != 0 || freopen("soffice.log", "w", stdout) == NULL) _exit(1);
        (void)dup2(STDOUT_FILENO, STDERR_FILENO);
        (void)execvp(arguments[0], arguments);
        _exit(NOT_HERE);
    }
    must(waitpid(child, &status, 0) == child && WIFEXITED(status));
    return WEXITSTATUS(status);
}

/* 0: it is not here. folder (absolute): for its files and its profile. */
static uint64_t measure_peer(const struct bench *b, const char *folder)
{
    char path[PATH_SIZE + 64];
    for (int i = 0; i < PEER_SETS * PAPERS; i++) {
        (void)snprintf(path, sizeof path, "%s/paper-%d.html", folder, i);
        write_page(&b->papers[i % PAPERS], path);
    }
    const int64_t start = children_us();
    const int     status = run_peer(folder);
    if (status == NOT_HERE) {
        puts("LibreOffice is left out: no soffice on the PATH");
        return 0;
    }
    (void)snprintf(path, sizeof path, "%s/paper-0.pdf", folder);
    must(status == 0 && access(path, R_OK) == 0);
    return per_second(PEER_SETS, children_us() - start);
}

int main(int argc, char **argv)
{
    static struct bench        b;
    DEFER(buf_fini) struct buf notes = {0}, why = {0};
    must_ok(fonts_open(NULL, &b.fonts, &why));
    for (size_t i = 0; i < PAPERS; i++)
        must_ok(scanned_pages_run_ocr(files[i], &b.text[i], b.rows[i], &b.papers[i]));
    must_ok(file_read(VECTORS "notes-2025-07.txt", PAPER_FILE_MAX, &notes));
    b.papers[0].head = buf_bytes(&notes);
    const uint64_t peer = argc > 1 ? measure_peer(&b, argv[1]) : 0;
    table_head("papers of suits/s, one core");
    table_row("sets: complaint, elements, evidence", measure(&b, 0, PAPERS), peer, "10");
    table_row("complaints of 6 pages", measure(&b, 0, 1), 0, "");
    for (size_t i = 0; i < PAPERS; i++) buf_fini(&b.text[i]);
    buf_fini(&b.pdf);
    fonts_close(&b.fonts);
    return 0;
}
