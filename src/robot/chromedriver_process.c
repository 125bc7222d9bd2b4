#include "robot/chromedriver_process.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"

enum { START_MS_MAX = 30000, GREETING_MAX = 4096, NOT_FOUND = 127, STARTS_MAX = 10 };

/* Appends chromedriver's environment variables, each NUL-terminated. TZ is Shanghai, so that web
 * pages calculate dates in Chinese time. If HOME is overridden, XAUTHORITY points to the real home
 * folder, so that a visible window can still open. */
static enum gz_err add_driver_env_variables(const char *home, struct buf *out)
{
    TRY(buf_addf(out, "TZ=Asia/Shanghai%c", 0));
    if (home == NULL) return GZ_OK;
    if (getenv("XAUTHORITY") == NULL && getenv("HOME") != NULL)
        TRY(buf_addf(out, "XAUTHORITY=%s/.Xauthority%c", getenv("HOME"), 0));
    return buf_addf(out, "HOME=%s%c", home, 0);
}

/* Builds a NULL-terminated environment array: this process's variables, overridden by the variables
 * in `overrides`. */
static enum gz_err make_driver_environment(struct bytes overrides, struct buf *out)
{
    const char *const begin = (const char *)overrides.p, *const end = begin + overrides.n,
                      *const none = NULL;
    for (const char *mine = begin; mine < end; mine += strlen(mine) + 1)
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&mine, sizeof mine}));
    for (char **one = environ; *one != NULL; one++) {
        const char *mine = begin;
        while (mine < end && strncmp(mine, *one, strcspn(mine, "=") + 1) != 0)
            mine += strlen(mine) + 1;
        if (mine == end) TRY(buf_add(out, (struct bytes){(const uint8_t *)one, sizeof *one}));
    }
    return buf_add(out, (struct bytes){(const uint8_t *)&none, sizeof none});
}

/* Executes chromedriver in the forked child, where only async-signal-safe functions may be
 * called. */
static void exec_chromedriver(const char *program, char *const *environment, int stdout_fd,
                              pid_t parent)
{
    char     *arguments[] = {(char *)(uintptr_t)program, (char *)(uintptr_t)"--port=0", NULL};
    const int none = open("/dev/null", O_RDWR);
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(NOT_FOUND); /* The parent has already exited. */
    (void)dup2(none, STDIN_FILENO);
    (void)dup2(stdout_fd, STDOUT_FILENO);
    (void)dup2(none, STDERR_FILENO);
    /* Gives the driver its own process group, so that Ctrl-C does not reach it. The parent kills
     * that whole group itself. */
    (void)setpgid(0, 0);
    execvpe(program, arguments, environment);
    _exit(NOT_FOUND);
}

/* Reads the port from the driver's line "… started successfully on port 41299." Returns GZ_BUSY
 * if the port that it has chosen for IPv6 is another program's for IPv4. */
static enum gz_err read_driver_port(int output_fd, unsigned *port)
{
    static const char port_prefix[] = "successfully on port ";
    char              text[GREETING_MAX + 1] = "";
    size_t            n = 0;
    const int64_t     until = clock_monotonic_ms() + START_MS_MAX;
    while (n < GREETING_MAX) {
        struct pollfd p = {.fd = output_fd, .events = POLLIN};
        const int64_t left = until - clock_monotonic_ms();
        if (left <= 0 || poll(&p, 1, (int)left) <= 0) return GZ_IO;
        const ssize_t got = read(output_fd, text + n, GREETING_MAX - n);
        if (got <= 0) return GZ_IO;
        n += (size_t)got;
        text[n] = 0;
        if (strstr(text, "port not available") != NULL) return GZ_BUSY;
        const char *at = strstr(text, port_prefix);
        if (at == NULL || strchr(at, '\n') == NULL) continue;
        *port = (unsigned)strtoul(at + strlen(port_prefix), NULL, 10);
        return *port > 0 ? GZ_OK : GZ_IO;
    }
    return GZ_IO;
}

/* Kills the driver together with its browser, because a hung browser would not notice that the
 * driver is gone. Returns the driver's waitpid status. */
static int kill_driver_and_browser(struct chromedriver_process *p)
{
    int status = 0;
    (void)kill(-p->pid, SIGKILL);
    while (waitpid(p->pid, &status, 0) < 0 && errno == EINTR) {
    }
    *p = (struct chromedriver_process){0};
    return status;
}

static enum gz_err explain_driver_failure(const char *program, int status, struct buf *why)
{
    if (WIFEXITED(status) && WEXITSTATUS(status) == NOT_FOUND)
        return refusef(why, GZ_MISSING, "缺少浏览器驱动 %s：请安装 Debian 软件包 chromium-driver",
                       program);
    return refusef(why, GZ_IO,
                   "%s %s，可能不是 ChromeDriver：请重新安装 Debian 软件包 chromium-driver",
                   program, WIFEXITED(status) ? "启动后立即退出" : "启动后未报告端口");
}

static enum gz_err start_driver_once(const char *program, char *const *environment,
                                     struct chromedriver_process *out, struct buf *why)
{
    int         ends[2];
    const pid_t parent = getpid();
    if (pipe2(ends, O_CLOEXEC) != 0) return GZ_IO;
    const pid_t pid = fork();
    if (pid == 0) exec_chromedriver(program, environment, ends[1], parent);
    (void)close(ends[1]);
    DEFER(file_close) int from = ends[0];
    if (pid < 0) return GZ_IO;
    struct chromedriver_process p = {.pid = pid};
    const enum gz_err           e = read_driver_port(from, &p.port);
    if (e == GZ_OK) {
        *out = p;
        return GZ_OK;
    }
    const int status = kill_driver_and_browser(&p);
    return e == GZ_BUSY ? e : explain_driver_failure(program, status, why);
}

enum gz_err chromedriver_process_start(const char *program, const char *home,
                                       struct chromedriver_process *out, struct buf *why)
{
    DEFER(buf_fini) struct buf own = {0}, environment = {0};
    TRY(add_driver_env_variables(home, &own));
    TRY(make_driver_environment(buf_bytes(&own), &environment));
    for (int starts = 0; starts < STARTS_MAX; starts++) {
        const enum gz_err e = start_driver_once(program, (char *const *)environment.p, out, why);
        if (e != GZ_BUSY) return e;
    }
    return refuse(why, GZ_IO, "浏览器驱动找不到空闲的端口：请检查本机是否有程序占用了大量端口");
}

void chromedriver_process_stop(struct chromedriver_process *p)
{
    if (p->pid != 0) (void)kill_driver_and_browser(p);
}
