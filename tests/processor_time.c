/* Runs a test, and prints the processor time of all its processes for tools/run_tests.py.
 * Chromium leaves orphans, which time(1) would not count, so this program adopts them. */
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

/* An orphan has a second to end after the test. */
enum { STATUS_NOT_RUN = 127, STATUS_SIGNAL = 128, LAST_LOOKS = 100, LOOK_US = 10 * 1000 };

static double seconds_of(struct timeval t)
{
    return (double)t.tv_sec + (double)t.tv_usec / 1e6;
}

int main(int, char **argv)
{
    pid_t test;
    int   status = 0;
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    const int error = posix_spawnp(&test, argv[1], NULL, NULL, argv + 1, environ);
    if (error != 0) {
        fprintf(stderr, "%s: %s\n", argv[1], strerror(error));
        return STATUS_NOT_RUN;
    }
    while (wait(&status) != test) continue;
    for (int looks = 0; looks < LAST_LOOKS; looks++) {
        pid_t ended;
        while ((ended = waitpid(-1, NULL, WNOHANG)) > 0) continue;
        if (ended < 0) break;
        usleep(LOOK_US);
    }
    struct rusage used;
    getrusage(RUSAGE_CHILDREN, &used);
    fprintf(stderr, "processor=%.2f\n", seconds_of(used.ru_utime) + seconds_of(used.ru_stime));
    return WIFEXITED(status) ? WEXITSTATUS(status) : STATUS_SIGNAL + WTERMSIG(status);
}
