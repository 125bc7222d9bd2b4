#include "document/recognition/poppler_pdf_tools.h"

#include <errno.h>
#include <fcntl.h>
#include <leptonica/allheaders.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/content_type.h"
#include "base/wiped_buf.h"
#include "document/recognition/printed_lines.h"
#include "host/file.h"
#include "host/host.h"

enum {
    FILE_FD = 3, /* The descriptor on which the child receives the PDF. */
    NOT_FOUND = 127,
    PICTURE_HEAD_MAX = 64,
    JPEG_BYTES_MAX = 4 * 1024 * 1024,
    JPEG_MEMORY_MAX = PDF_QUICK_MEMORY_MAX / 4 * 3, /* Poppler itself needs the rest. */
    LARGE_JPEGS_MAX = 1000,
    TEXT_BYTES_MAX = 16 * 1024 * 1024,
    INFO_BYTES_MAX = 64 * 1024,
    COMPLAINTS_MAX = 64 * 1024, /* Bytes of the tool's stderr to read: the capacity of a pipe. */
    PIECE = 64 * 1024
};

struct tool_limits {
    rlim_t  cpu_s, memory;
    /* The limit on elapsed time is generous, since a busy machine gives the tool little CPU. */
    int64_t wait_s;
};
static const struct tool_limits for_jobs = {60, (rlim_t)1024 * 1024 * 1024, 600};
static const struct tool_limits for_requests = {10, PDF_QUICK_MEMORY_MAX, 45};

struct tool_command {
    const char *const        *arguments;
    const struct tool_limits *limits;
    size_t                    output_max;
    bool                      needs_every_image;
};

/* --- Running a Poppler tool in a child process ------------------------------------------------ */

/* Runs in the child: sets the limits and descriptors, then executes the tool. The child still has
 * the server's memory, so it must not allocate, lock or return. */
[[noreturn]] static void exec_tool(const struct tool_command *o, int pdf_fd, int stdout_fd,
                                   int stderr_fd, pid_t parent)
{
    char *const        *arguments = (char *const *)(uintptr_t)o->arguments;
    /* The soft CPU limit is one second below the hard one, so that the tool dies of SIGXCPU and the
     * parent can tell why. */
    const struct rlimit seconds = {o->limits->cpu_s, o->limits->cpu_s + 1};
    const struct rlimit memory = {o->limits->memory, o->limits->memory};
    const struct rlimit nothing = {0, 0};
    const int           none = open("/dev/null", O_RDWR);
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    if (getppid() != parent) _exit(NOT_FOUND); /* The parent has already exited. */
    (void)setrlimit(RLIMIT_CPU, &seconds);
    (void)setrlimit(RLIMIT_AS, &memory);
    (void)setrlimit(RLIMIT_FSIZE, &nothing);
    /* After a font is installed, the tool tries to rewrite the font cache. Let that write fail at
     * the file size limit without killing the tool. */
    (void)signal(SIGXFSZ, SIG_IGN);
    (void)setrlimit(RLIMIT_CORE, &nothing);
    (void)dup2(none, STDIN_FILENO);
    (void)dup2(stdout_fd, STDOUT_FILENO);
    (void)dup2(stderr_fd, STDERR_FILENO);
    if (pdf_fd == FILE_FD) (void)fcntl(pdf_fd, F_SETFD, 0); /* Clear FD_CLOEXEC. */
    else (void)dup2(pdf_fd, FILE_FD);
    execvp(arguments[0], arguments);
    _exit(NOT_FOUND);
}

/* fork() would copy the page tables of the whole server for each PDF, and posix_spawn() cannot set
 * limits. No signal handler can run in the child, since the servers have none. */
static pid_t start_tool(const struct tool_command *o, int pdf_fd, int stdout_fd, int stderr_fd)
{
    const pid_t parent = getpid();
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.vfork,bugprone-unsafe-functions,cert-*) */
    const pid_t pid = vfork();
    /* NOLINTNEXTLINE(clang-analyzer-unix.Vfork): it makes only system calls. */
    if (pid == 0) exec_tool(o, pdf_fd, stdout_fd, stderr_fd, parent);
    return pid;
}

/* Reads the tool's output to its end. Returns GZ_LIMIT if there is too much, or GZ_BUSY on
 * timeout. */
static enum gz_err read_tool_output(int fd, const struct tool_command *o, struct buf *out)
{
    const int64_t until = clock_monotonic_ms() + o->limits->wait_s * 1000;
    for (;;) {
        struct pollfd p = {.fd = fd, .events = POLLIN};
        const int64_t left = until - clock_monotonic_ms();
        if (out->n > o->output_max) return GZ_LIMIT;
        if (left <= 0) return GZ_BUSY;
        if (poll(&p, 1, (int)left) <= 0) continue;
        TRY(buf_reserve(out, PIECE));
        const ssize_t n = read(fd, out->p + out->n, PIECE);
        if (n < 0 && errno == EINTR) continue;
        if (n < 0) return GZ_IO;
        if (n == 0) return GZ_OK;
        out->n += (size_t)n;
    }
}

static enum gz_err reap_tool_process(pid_t pid, enum gz_err earlier_error)
{
    int status = 0;
    if (earlier_error != GZ_OK) (void)kill(pid, SIGKILL);
    while (waitpid(pid, &status, 0) < 0) {
        if (errno != EINTR) return GZ_IO;
    }
    TRY(earlier_error);
    if (WIFEXITED(status) && WEXITSTATUS(status) == NOT_FOUND) return GZ_IO;
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU) return GZ_LIMIT;
    /* SIGKILL is taken to come from the kernel's out-of-memory killer. */
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL) return GZ_MEMORY;
    return WIFEXITED(status) && WEXITSTATUS(status) == 0 ? GZ_OK : GZ_MALFORMED;
}

/* Returns GZ_IO if the tool's stderr reports that poppler-data is missing. The tool then omits all
 * Chinese text in fonts that are not embedded, but still exits with status 0. A PDF cannot forge
 * this message, because the tool escapes line breaks in text that it quotes. The status is
 * also 0 if an image was left out, which gives GZ_MALFORMED where the command needs them all. */
static enum gz_err check_tool_complaints(int stderr_fd, const struct tool_command *o)
{
    static const char *const lost_images[] = {
        "\nSyntax Error: Could not find start of jpeg data",
        "\nSyntax Error: Did no succeed opening JPX Stream",
        "\nOut of memory",
        "\nBogus memory allocation size",
    };
    static const char *const   collections[] = {"GB1", "CNS1", "Japan1", "Korea1"};
    DEFER(buf_fini) struct buf stderr_text = {0};
    TRY(buf_add_byte(&stderr_text, '\n'));
    TRY(buf_reserve(&stderr_text, COMPLAINTS_MAX));
    const ssize_t n = read(stderr_fd, stderr_text.p + stderr_text.n, COMPLAINTS_MAX);
    for (size_t i = 0; n > 0 && i < COUNT_OF(collections); i++) {
        char line[80];
        (void)snprintf(line, sizeof line,
                       "\nSyntax Error: Missing language pack for 'Adobe-%s' mapping\n",
                       collections[i]);
        if (memmem(stderr_text.p, stderr_text.n + (size_t)n, line, strlen(line)) != NULL)
            return GZ_IO;
    }
    for (size_t i = 0; n > 0 && o->needs_every_image && i < COUNT_OF(lost_images); i++)
        if (memmem(stderr_text.p, stderr_text.n + (size_t)n, lost_images[i],
                   strlen(lost_images[i])) != NULL)
            return GZ_MALFORMED;
    return GZ_OK;
}

static enum gz_err tool_spawn_and_wait(struct bytes file, const struct tool_command *o,
                                       struct buf *out)
{
    DEFER(file_close) int from = -1, to = -1, content = memfd_create("paper", MFD_CLOEXEC);
    DEFER(file_close) int heard = -1, complaints = -1;
    int                   ends[2];
    if (content < 0 || pipe2(ends, O_CLOEXEC) != 0) return GZ_IO;
    from = ends[0], to = ends[1];
    /* The stderr pipe is read only after the tool exits. It is non-blocking, so excess output is
     * lost instead of stalling the tool. */
    if (pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) return GZ_IO;
    heard = ends[0], complaints = ends[1];
    /* Remove any bytes before "%PDF-". Browsers accept more junk there than Poppler does. */
    file = content_skip_to_pdf_header(file);
    TRY(file_write_all(content, file.p, file.n, 0));
    const pid_t pid = start_tool(o, content, to, complaints);
    if (pid < 0) return errno == ENOMEM ? GZ_MEMORY : GZ_IO;
    file_close(&to);
    TRY(reap_tool_process(pid, read_tool_output(from, o, out)));
    return check_tool_complaints(heard, o);
}

static enum gz_err run_pdf_tool(struct bytes file, const char *const *arguments, size_t max,
                                struct buf *out)
{
    return tool_spawn_and_wait(
        file, &(struct tool_command){arguments, &for_jobs, .output_max = max}, out);
}

/* --- Running Poppler's tools to count pages, render them and extract text --------------------- */

/* pdfinfo prints a PDF's title and producer as they are, and copiers end them with a zero
 * character. Returns the number after the last `label`, which none of those texts can be; or -1. */
static long read_info_number(struct bytes info, struct bytes label)
{
    for (size_t at = info.n; at-- > 0;)
        if (bytes_starts(bytes_slice(info, at, info.n), label))
            return strtol((const char *)info.p + at + label.n, NULL, 10);
    return -1;
}

static enum gz_err count_pdf_pages(struct bytes file, const struct tool_limits *limits, unsigned *n)
{
    static const char *const   arguments[] = {"pdfinfo", "/dev/fd/3", NULL};
    DEFER(buf_fini) struct buf out = {0};
    TRY(tool_spawn_and_wait(
        file, &(struct tool_command){arguments, limits, .output_max = INFO_BYTES_MAX}, &out));
    TRY(buf_add_byte(&out, 0));
    const long pages = read_info_number(buf_bytes(&out), BYTES_LIT("\nPages:"));
    if (pages < 1 || pages > INT32_MAX) return GZ_MALFORMED;
    /* The page count that pdfinfo prints is only what the PDF claims. So also check the page size:
     * pdfinfo reports a width of 0 if even the first page is missing. */
    if (read_info_number(buf_bytes(&out), BYTES_LIT("\nPage size:")) == 0) return GZ_MALFORMED;
    *n = (unsigned)pages;
    return GZ_OK;
}

enum gz_err pdf_tool_count_pages(struct bytes file, unsigned *n)
{
    return count_pdf_pages(file, &for_jobs, n);
}

enum gz_err pdf_tool_count_pages_with_short_timeout(struct bytes file, unsigned *n)
{
    return count_pdf_pages(file, &for_requests, n);
}

/* Returns the memory that decoding needs if `at` begins with the frame header of a progressive JPEG
 * (ITU-T T.81, B.2.2), and otherwise 0. The decoder keeps two bytes for each sample. */
static uint64_t progressive_jpeg_memory(struct bytes at, unsigned *width, unsigned *height)
{
    unsigned samples = 0, most = 1;
    if (at.n < 10 || at.p[3] != 8 + 3 * at.p[9] || at.n < 2U + at.p[3]) return 0;
    *height = at.p[5] * 256U + at.p[6];
    *width = at.p[7] * 256U + at.p[8];
    for (size_t i = 0; i < at.p[9]; i++) {
        const unsigned factors = at.p[11 + 3 * i], n = (factors >> 4) * (factors & 15);
        samples += n;
        if (n > most) most = n;
    }
    return UINT64_C(2) * *width * *height * samples / most;
}

/* GZ_LIMIT: the page has a JPEG that Poppler lacks the memory for. It would draw a white area, and
 * report nothing. */
static enum gz_err check_page_jpegs_fit(struct bytes file, const char *page)
{
    const char *const          arguments[] = {"pdfimages", "-list", "-f",        page,
                                              "-l",        page,    "/dev/fd/3", NULL};
    const struct tool_command  list = {arguments, &for_requests, .output_max = INFO_BYTES_MAX};
    DEFER(buf_fini) struct buf images = {0};
    const uint8_t             *at = file.p, *end = file.p + file.n;
    for (int large = 0; (at = memmem(at, (size_t)(end - at), "\xff\xc2\0", 3)) != NULL; at++) {
        unsigned width = 0, height = 0;
        char     columns[32];
        if (progressive_jpeg_memory((struct bytes){at, (size_t)(end - at)}, &width, &height) <=
            JPEG_MEMORY_MAX)
            continue;
        if (large++ == 0) TRY(tool_spawn_and_wait(file, &list, &images));
        (void)snprintf(columns, sizeof columns, " %5u %5u ", width, height);
        if (large > LARGE_JPEGS_MAX || memmem(images.p, images.n, columns, strlen(columns)) != NULL)
            return GZ_LIMIT;
    }
    return GZ_OK;
}

enum gz_err pdf_tool_render_jpeg_with_short_timeout(struct bytes file, unsigned page,
                                                    struct buf *jpeg)
{
    char number[16], pixels[16];
    (void)snprintf(number, sizeof number, "%u", page + 1);
    (void)snprintf(pixels, sizeof pixels, "%d", PDF_LONG_SIDE);
    const char *const arguments[] = {"pdftoppm", "-f",        number, "-l",
                                     number,     "-scale-to", pixels, "-cropbox",
                                     "-jpeg",    "/dev/fd/3", NULL};
    TRY(check_page_jpegs_fit(file, number));
    TRY(tool_spawn_and_wait(
        file,
        &(struct tool_command){arguments, &for_requests, JPEG_BYTES_MAX, .needs_every_image = true},
        jpeg));
    return jpeg->n == 0 ? GZ_MALFORMED : GZ_OK;
}

enum gz_err pdf_tool_render_page(struct bytes file, unsigned page, struct picture *out)
{
    return pdf_tool_render_at_size(file, page, PDF_LONG_SIDE, out);
}

enum gz_err pdf_tool_render_at_size(struct bytes file, unsigned page, unsigned side,
                                    struct picture *out)
{
    DEFER(buf_fini) struct buf ppm = {0};
    char                       number[16], pixels[16];
    (void)snprintf(number, sizeof number, "%u", page + 1);
    (void)snprintf(pixels, sizeof pixels, "%u", side);
    TRY(run_pdf_tool(file,
                     (const char *const[]){"pdftoppm", "-f", number, "-l", number, "-scale-to",
                                           pixels, "/dev/fd/3", NULL},
                     (size_t)3 * side * (side + 1) + PICTURE_HEAD_MAX, &ppm));
    errno = 0;
    PIX *pix = pixReadMemPnm(ppm.p, ppm.n);
    return pix == NULL && errno == ENOMEM ? GZ_MEMORY : picture_replace_image(out, pix);
}

static enum gz_err extract_words(struct bytes file, struct buf *xhtml)
{
    static const char *const arguments[] = {"pdftotext", "-bbox",     "-raw", "-enc",
                                            "UTF-8",     "/dev/fd/3", "-",    NULL};
    TRY(tool_spawn_and_wait(
        file, &(struct tool_command){arguments, &for_requests, .output_max = TEXT_BYTES_MAX},
        xhtml));
    return buf_add_byte(xhtml, 0);
}

enum gz_err pdf_tool_extract_plain_text(struct bytes file, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xhtml = {0};
    TRY(extract_words(file, &xhtml));
    return printed_lines_read((const char *)xhtml.p, out);
}

enum gz_err pdf_tool_extract_paragraphs(struct bytes file, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xhtml = {0};
    TRY(extract_words(file, &xhtml));
    return printed_lines_read_paragraphs((const char *)xhtml.p, out);
}

enum gz_err pdf_tool_extract_drawn_text(struct bytes file, struct buf *out)
{
    return run_pdf_tool(
        file, (const char *const[]){"pdftotext", "-raw", "-enc", "UTF-8", "/dev/fd/3", "-", NULL},
        TEXT_BYTES_MAX, out);
}

enum gz_err pdf_tool_extract_page_lines(struct bytes file, unsigned page, const struct picture *p,
                                        struct page_ocr_text *out)
{
    DEFER(buf_fini) struct buf xhtml = {0};
    char                       number[16];
    (void)snprintf(number, sizeof number, "%u", page + 1);
    TRY(run_pdf_tool(file,
                     (const char *const[]){"pdftotext", "-f", number, "-l", number, "-bbox-layout",
                                           "/dev/fd/3", "-", NULL},
                     TEXT_BYTES_MAX, &xhtml));
    return parse_pdftotext_output_into_lines(buf_bytes(&xhtml), p, out);
}

/* --- Checking the installation ---------------------------------------------------------------- */

enum pdf_tool_lack pdf_tool_find_lack(void)
{
    static const char *const programs[] = {"pdfinfo", "pdftotext", "pdftoppm", "pdfimages"};
    /* This page prints 判 in a font that is not embedded. Poppler rebuilds the missing index. */
    static const char        page[] =
        "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n"
        "2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n"
        "3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 99 99]/Contents 4 0 R/Resources"
        "<</Font<</F<</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H"
        "/DescendantFonts[<</Type/Font/Subtype/CIDFontType0/BaseFont/STSong-Light"
        "/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 2>>>>]>>>>>>>>endobj\n"
        "4 0 obj<</Length 31>>stream\nBT /F 9 Tf 9 9 Td <5224> Tj ET\nendstream endobj\n"
        "trailer<</Root 1 0 R>>\n%%EOF\n";
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < COUNT_OF(programs); i++)
        if (run_pdf_tool(bytes_str(page), (const char *const[]){programs[i], "-v", NULL},
                         INFO_BYTES_MAX, &text) == GZ_IO)
            return PDF_TOOL_LACKS_PROGRAMS;
    text.n = 0;
    const bool is_read = pdf_tool_extract_drawn_text(bytes_str(page), &text) == GZ_OK &&
                         bytes_starts(buf_bytes(&text), BYTES_LIT("判"));
    return is_read ? PDF_TOOL_LACKS_NOTHING : PDF_TOOL_LACKS_CHINESE;
}
