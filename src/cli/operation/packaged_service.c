#include "cli/operation/packaged_service.h"

#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "process/commands.h"
#include "process/process.h"

#define SERVICE_USER "guzheng"

bool packaged_service_has_manager(void)
{
    return access("/run/systemd/system", F_OK) == 0;
}

enum gz_err packaged_service_become_user(void)
{
    const struct passwd *user = getpwnam(SERVICE_USER);
    if (user == NULL) {
        fputs("guzheng: 没有用户 " SERVICE_USER "：请先安装软件包，或用 --folder 另指目录\n",
              stderr);
        return GZ_MISSING;
    }
    const uid_t uid = user->pw_uid;
    const gid_t gid = user->pw_gid;
    if (setenv("HOME", user->pw_dir, 1) == 0 && chdir(user->pw_dir) == 0 &&
        initgroups(SERVICE_USER, gid) == 0 && setgid(gid) == 0 && setuid(uid) == 0)
        return GZ_OK;
    perror("guzheng: 无法改用用户 " SERVICE_USER " 及其主目录");
    return GZ_DENIED;
}

static int wait_for_exit_status(pid_t child)
{
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child) return PROCESS_FAILED;
    return WIFEXITED(status) ? WEXITSTATUS(status) : PROCESS_FAILED;
}

int packaged_service_start(const char *unit, int (*prepare)(void *ctx), void *ctx)
{
    const pid_t preparer = fork();
    if (preparer == 0)
        _exit(packaged_service_become_user() == GZ_OK ? prepare(ctx) : PROCESS_FAILED);
    const int status = wait_for_exit_status(preparer);
    if (status != STATUS_OK) return status;
    const pid_t manager = fork();
    if (manager == 0) {
        (void)execlp("systemctl", "systemctl", "enable", "--now", "--quiet", unit, (char *)NULL);
        _exit(PROCESS_FAILED);
    }
    if (wait_for_exit_status(manager) == STATUS_OK) return STATUS_OK;
    fprintf(stderr, "guzheng: 服务 %s 未能启动：原因见 journalctl -u %s\n", unit, unit);
    return PROCESS_FAILED;
}
