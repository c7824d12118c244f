// slow-sync FILE PROGRAM...: runs PROGRAM, and delays each fsync and fdatasync by the milliseconds in FILE.
// It uses seccomp, because Go makes system calls without the C library. Needs Linux 5.19.
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static int listener;
static const char *path;

static void *delay(void *id) {
  int ms;
  FILE *file = fopen(path, "r");
  if (file) {
    if (fscanf(file, "%d", &ms) == 1) usleep(ms * 1000);
    fclose(file);
  }
  struct seccomp_notif_resp reply = {.id = (__u64)id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &reply);
  return NULL;
}

int main(int count, char **words) {
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_fsync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_fdatasync, 1, 0),
      BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  if (count < 3) return 2;
  path = words[1];
  listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                     SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &filter);
  if (listener < 0) {
    perror("seccomp");
    return 1;
  }
  // The program keeps the process ID, so that it gets the trial's signals.
  if (fork()) return execvp(words[2], words + 2);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (;;) {
    struct seccomp_notif call = {0};
    pthread_t thread;
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) continue;
    if (pthread_create(&thread, NULL, delay, (void *)call.id) == 0) pthread_detach(thread);
  }
}
