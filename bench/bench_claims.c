/* Claims calculated a second of one core, from JSON to JSON with all steps: those of the published
 * vectors, and a loan of thirty years. The peer is the second calculation, in Python and day by
 * day; of the vectors alone, since a year takes it as long as us a lifetime.
 *
 *     bench_claims FOLDER        for the file that the peer reads */
#include <jansson.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "bench.h"
#include "litigation/claim_result_json.h"

#define VECTORS "tests/vectors/calc.jsonl"
#define PEER    "tests/litigation/second_claim.py"
enum { TURNS = 3, TURN_US = 500000, CLAIMS_MAX = 256, PEER_ROUNDS = 4, MONTHS = 360 };

static struct buf questions[CLAIMS_MAX];
static size_t     questions_n;

static void read_vectors(void)
{
    FILE *f = fopen(VECTORS, "rb");
    must(f != NULL);
    for (json_t *row; (row = json_loadf(f, JSON_DISABLE_EOF_CHECK, NULL)) != NULL;) {
        const json_t *output = json_object_get(row, "output");
        char         *text = json_dumps(json_object_get(row, "input"), JSON_COMPACT);
        if (json_object_get(output, "total") != NULL) {
            must(questions_n < CLAIMS_MAX);
            must_ok(buf_add_str(&questions[questions_n++], text));
        }
        free(text);
        json_decref(row);
    }
    must(feof(f) && questions_n > 0);
    (void)fclose(f);
}

/* 1 May 1995 to 2025, another rate each year, paid back each month but the last two years. */
static void make_long_claim(struct buf *out)
{
    const char *join = "";
    must_ok(buf_add_str(out, "{\"principal\":\"720000\",\"annual_rate\":\"5.1\",\"interest_from\":"
                             "\"1995-05-01\",\"maturity\":\"2025-05-01\",\"cutoff\":\"2025-08-01\","
                             "\"rate_steps\":["));
    for (int year = 1996; year < 2025; year++, join = ",")
        must_ok(buf_addf(out, "%s{\"from\":\"%d-01-01\",\"annual_rate\":\"%d.%d\"}", join, year,
                         3 + year % 3, year % 7));
    must_ok(buf_add_str(out, "],\"schedule\":["));
    for (int i = 1; i < MONTHS; i++)
        must_ok(buf_addf(out, "%s{\"due\":\"%d-%02d-01\",\"principal\":\"2000\"}",
                         i == 1 ? "" : ",", 1995 + (i + 4) / 12, (i + 4) % 12 + 1));
    must_ok(buf_add_str(out, "],\"payments\":["));
    for (int i = 1; i < MONTHS - 24; i++)
        must_ok(buf_addf(out, "%s{\"date\":\"%d-%02d-01\",\"amount\":\"%d\"}", i == 1 ? "" : ",",
                         1995 + (i + 4) / 12, (i + 4) % 12 + 1, 4640 - 7 * i));
    must_ok(buf_add_str(out, "]}"));
}

static void answer_once(const struct buf *question)
{
    static struct buf        memory, out;
    struct json_input_errors refusals;
    struct claim_result      result;
    must_ok(claim_calculate_from_json(buf_bytes(question), &memory, &refusals, &result));
    struct claim_json_writer writer = {.steps = {.result = &result}};
    out.n = 0;
    for (bool more = true; more;) must_ok(claim_json_write_next_chunk(&writer, &out, &more));
}

static uint64_t measure(const struct buf *asked, size_t n)
{
    uint64_t best = 0;
    for (unsigned turn = 0; turn < TURNS; turn++) {
        const int64_t start = clock_us(CLOCK_PROCESS_CPUTIME_ID);
        int64_t       spent = 0;
        uint64_t      count = 0;
        for (; spent < TURN_US; spent = clock_us(CLOCK_PROCESS_CPUTIME_ID) - start, count += n)
            for (size_t i = 0; i < n; i++) answer_once(&asked[i]);
        const uint64_t rate = per_second(count, spent);
        best = rate > best ? rate : best;
    }
    return best;
}

static void run_peer(const char *path)
{
    int status;
    must(fflush(stdout) == 0); /* else the child has it too */
    const pid_t child = fork();
    must(child >= 0);
    if (child == 0) {
        must(freopen(path, "rb", stdin) != NULL && freopen("/dev/null", "wb", stdout) != NULL);
        execlp("python3", "python3", PEER, "--lines", NULL);
        _exit(EXIT_FAILURE);
    }
    must(waitpid(child, &status, 0) == child && status == 0);
}

/* 0: it is not here. */
static uint64_t measure_peer(const char *folder)
{
    char          path[1024];
    struct rusage used;
    if (access(PEER, R_OK) != 0) return 0;
    must(snprintf(path, sizeof path, "%s/claims", folder) < (int)sizeof path);
    FILE *f = fopen(path, "wb");
    must(f != NULL);
    for (size_t i = 0; i < questions_n * PEER_ROUNDS; i++) {
        const struct buf *q = &questions[i % questions_n];
        must(fwrite(q->p, 1, q->n, f) == q->n && fputc('\n', f) != EOF);
    }
    must(fclose(f) == 0);
    run_peer(path);
    must(getrusage(RUSAGE_CHILDREN, &used) == 0);
    return per_second(questions_n * PEER_ROUNDS,
                      (used.ru_utime.tv_sec + used.ru_stime.tv_sec) * INT64_C(1000000) +
                          used.ru_utime.tv_usec + used.ru_stime.tv_usec);
}

int main(int argc, char **argv)
{
    struct buf long_claim = {0};
    must(argc == 2);
    read_vectors();
    make_long_claim(&long_claim);
    table_head("claims/s, one core (peer: in Python)");
    table_row("claims of the vectors", measure(questions, questions_n), measure_peer(argv[1]),
              bar_of_core(10000));
    table_row("a loan of thirty years", measure(&long_claim, 1), 0, "");
    buf_fini(&long_claim);
    return 0;
}
